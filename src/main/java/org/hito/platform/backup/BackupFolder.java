package org.hito.platform.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.platform.SystemTime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.util.unit.DataSize;

/** The folder that holds the backups. Each file name contains the backup's time. */
@Component
public class BackupFolder {

    private static final Logger LOG = LoggerFactory.getLogger(BackupFolder.class);
    private static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("hito-(\\d{8}-\\d{6})\\.zip");

    private final Path folder;
    private final long reserve;

    @Autowired
    BackupFolder(@Value("${hito.backup.folder:}") String folder, @Value("${hito.data-dir:./data}") Path data) {
        this(
                folder.isBlank() ? data.resolve("backups") : Path.of(folder.strip()),
                folder.isBlank() ? DataSize.ofGigabytes(1).toBytes() : 0);
    }

    public BackupFolder(Path folder) {
        this(folder, 0);
    }

    public BackupFolder(Path folder, long reserve) {
        this.folder = folder.toAbsolutePath().normalize();
        this.reserve = reserve;
    }

    /** @param at when it was made */
    public record StoredBackup(Path file, Instant at, long bytes) {}

    public Path folder() {
        return folder;
    }

    /** The bytes that a nightly backup and its check must leave free, because the folder shares its disk with the data. */
    public long reserve() {
        return reserve;
    }

    public Path at(Instant moment) {
        return folder.resolve("hito-" + MOMENT.format(moment) + ".zip");
    }

    /** The path for a new backup, named by the system clock. For use outside the running application. */
    public Path now() {
        return at(SystemTime.now());
    }

    /** The path for a backup before an upgrade. It is never pruned, because a rollback needs it. */
    public Path beforeUpgrade() {
        return folder.resolve("before-upgrade-" + MOMENT.format(SystemTime.now()) + ".zip");
    }

    /** Newest first. */
    public List<StoredBackup> all() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(it -> NAME.matcher(it.getFileName().toString()).matches())
                    .map(BackupFolder::describe)
                    .sorted(Comparator.comparing(StoredBackup::at).reversed())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Deletes the shared evidence files that no backup in this folder needs, renamed backups included. While any zip file here cannot be
     * read, nothing is deleted.
     */
    public void deleteUnusedEvidence() {
        EvidenceStore store = new EvidenceStore(folder);
        if (!Files.isDirectory(store.folder())) {
            return;
        }
        try {
            store.exclusively(() -> {
                Set<String> needed = neededEvidence();
                store.keepOnly(needed);
                return needed;
            });
        } catch (IOException | SQLException | BackupFailed e) {
            LOG.warn("Unused evidence files in {} were not deleted: {}", store.folder(), e.getMessage());
        }
    }

    private Set<String> neededEvidence() throws IOException {
        Set<String> needed = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                if (Files.isRegularFile(file) && !file.toString().endsWith(".part") && isZip(file)) {
                    try (BackupFile backup = BackupFile.open(file)) {
                        needed.addAll(backup.sharedEvidence());
                    }
                }
            }
        }
        return needed;
    }

    private static boolean isZip(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return file.toString().endsWith(".zip") || in.read() == 'P' && in.read() == 'K';
        }
    }

    private static StoredBackup describe(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return new StoredBackup(
                file,
                name.matches() ? MOMENT.parse(name.group(1), Instant::from) : Instant.EPOCH,
                file.toFile().length());
    }
}
