package org.hito.platform.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the erasures that backups list, so that a restore on a new machine brings no erased person back. */
public final class BackupErasures {

    private static final Logger LOG = LoggerFactory.getLogger(BackupErasures.class);

    private BackupErasures() {}

    /** Adds those of a backup to the data folder's list, and those of the backups beside it, which may be newer. */
    public static void unpack(Path backup, Path data) throws IOException {
        Path list = data.resolve(BackupFile.ERASURES);
        Set<String> missing = new LinkedHashSet<>(read(backup));
        try (var others = Files.newDirectoryStream(backup.toAbsolutePath().resolveSibling("."), "*.zip")) {
            for (Path other : others) {
                try {
                    missing.addAll(read(other));
                } catch (IOException | BackupFailed unreadable) {
                    LOG.warn("The erasures in {} could not be read: {}", other, unreadable.getMessage());
                }
            }
        }
        if (Files.exists(list)) {
            Files.readAllLines(list).forEach(missing::remove);
        } else if (!missing.isEmpty()) {
            Files.createFile(list, OwnerOnlyPermissions.file());
        }
        if (!missing.isEmpty()) {
            Files.write(list, missing, StandardOpenOption.APPEND);
        }
    }

    private static List<String> read(Path backup) throws IOException {
        try (ZipFile zip = new ZipFile(backup.toFile())) {
            ZipEntry entry = zip.getEntry(BackupFile.ERASURES);
            return entry == null
                    ? List.of()
                    : new String(BackupFile.checked(zip, entry).readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .toList();
        }
    }
}
