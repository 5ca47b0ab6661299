package org.hito.audit.commit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Caches the key with which this instance signs new audit entries, and reloads it only if its file changes. If the file
 * is deleted, the cached key is used until the next checkpoint creates a new one, so no commit fails.
 */
@Component
public class CachedSigningKey {

    private final Path file;
    private volatile @Nullable Read read;

    /** @param mark identifies the version of the file */
    private record Read(CheckpointKey key, String mark) {}

    public CachedSigningKey(@Value("${hito.data-dir:./data}") Path data) {
        this.file = CheckpointKey.file(data);
    }

    public CheckpointKey current() {
        Read last = read;
        String mark = mark();
        if (last == null || !mark.isEmpty() && !mark.equals(last.mark)) {
            last = new Read(CheckpointKey.readOrCreate(file), mark);
            read = last;
        }
        return last.key;
    }

    private String mark() {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return now.fileKey() + " " + now.lastModifiedTime();
        } catch (IOException gone) {
            return "";
        }
    }
}
