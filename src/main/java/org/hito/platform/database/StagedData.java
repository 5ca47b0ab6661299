package org.hito.platform.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.hito.platform.startup.StartupRefused;
import org.springframework.util.FileSystemUtils;

/**
 * Replaces the database files and the audit log's checkpoint files atomically. The new data are built in a staging
 * folder; when they are complete, the old data are moved away and the new data moved in. A crash before the swap leaves
 * the old data, and a swap interrupted by a crash is completed at the next start.
 */
final class StagedData {

    private static final List<String> PLACES = List.of("postgres/data", "checkpoints");

    private final Path root;
    private final Path next;
    private final Path complete;

    StagedData(Path root) {
        this.root = root;
        this.next = root.resolve("next");
        this.complete = next.resolve("complete");
    }

    /** Creates the empty staging folder. */
    Path begin() throws IOException {
        FileSystemUtils.deleteRecursively(next);
        return DataFolder.createPrivate(next);
    }

    /** @param former name of the folder that the old data are moved to */
    void moveIn(String former) throws IOException {
        Path draft = next.resolve("complete.new");
        Files.writeString(draft, former);
        Files.move(draft, complete);
        resume();
    }

    /** For an external database. A restore writes to it directly, so an interrupted one may have left it unverified. */
    static void resumeIn(Path root) {
        StagedData staged = new StagedData(root.toAbsolutePath().normalize());
        if (Files.exists(staged.next) && !Files.exists(staged.complete)) {
            throw new StartupRefused(
                    "A restore has not finished. If it was interrupted, restore again into an empty database. To go on with the earlier database instead, delete %s."
                            .formatted(staged.next));
        }
        try {
            staged.resume();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Completes a swap that an earlier run began. */
    void resume() throws IOException {
        if (Files.exists(complete)) {
            Path former = root.resolve(Files.readString(complete));
            for (String place : PLACES) {
                if (Files.exists(next.resolve(place))) {
                    change(place, former);
                }
            }
        }
        FileSystemUtils.deleteRecursively(next);
    }

    private void change(String place, Path former) throws IOException {
        Path old = root.resolve(place);
        if (Files.exists(old)) {
            DataFolder.createPrivate(
                    Objects.requireNonNull(former.resolve(place).getParent()));
            Files.move(old, former.resolve(place));
        }
        DataFolder.createPrivate(Objects.requireNonNull(old.getParent()));
        Files.move(next.resolve(place), old);
    }

    /** Deletes the incomplete staging folder. */
    void discard() {
        try {
            FileSystemUtils.deleteRecursively(next);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
