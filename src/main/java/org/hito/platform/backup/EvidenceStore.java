package org.hito.platform.backup;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/** The evidence files that the nightly backups of one folder share. Each is stored once, named by its SHA-256. */
final class EvidenceStore {

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final String PARTIAL = ".part";

    /** A file lock excludes other processes only. */
    private static final ReentrantLock IN_THIS_PROCESS = new ReentrantLock();

    private final Path folder;

    /** @param backups the folder of the archives */
    EvidenceStore(Path backups) {
        this.folder = backups.resolve("evidence");
    }

    interface Content {
        void writeTo(OutputStream out) throws IOException, SQLException;
    }

    interface Work<T> {
        T run() throws IOException, SQLException;
    }

    Path folder() {
        return folder;
    }

    Path file(String sha256) throws IOException {
        if (!HASH.matcher(sha256).matches()) {
            throw new IOException("the list of evidence files is damaged");
        }
        return folder.resolve(sha256.substring(0, 2)).resolve(sha256);
    }

    /** Keeps a clean-up from deleting files that an unfinished backup needs. */
    <T> T exclusively(Work<T> work) throws IOException, SQLException {
        Files.createDirectories(folder, OwnerOnlyPermissions.folder());
        IN_THIS_PROCESS.lock();
        try (FileChannel lock =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            return work.run();
        } finally {
            IN_THIS_PROCESS.unlock();
        }
    }

    /** Writes the file unless an intact copy is stored. Replacing a damaged copy also repairs earlier backups. */
    void add(String sha256, Content content) throws IOException, SQLException {
        Path file = file(sha256);
        if (read(sha256, OutputStream.nullOutputStream())) {
            return;
        }
        Path partial = file.resolveSibling(sha256 + PARTIAL);
        Files.createDirectories(file.getParent(), OwnerOnlyPermissions.folder());
        Files.deleteIfExists(partial);
        Files.createFile(partial, OwnerOnlyPermissions.file());
        try (OutputStream out = Files.newOutputStream(partial)) {
            content.writeTo(out);
        }
        try (FileChannel written = FileChannel.open(partial, StandardOpenOption.WRITE)) {
            written.force(true);
        }
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Copies whatever is stored under this hash.
     *
     * @return false if the file is missing or damaged
     */
    boolean read(String sha256, OutputStream out) throws IOException {
        Path file = file(sha256);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        MessageDigest digest = DigestUtils.getSha256Digest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(out);
        }
        return HexFormat.of().formatHex(digest.digest()).equals(sha256);
    }

    long bytes() throws IOException {
        return files().stream().map(Path::toFile).mapToLong(File::length).sum();
    }

    /** Deletes all other evidence files, and what an interrupted backup left unfinished. */
    void keepOnly(Set<String> needed) throws IOException {
        for (Path file : files()) {
            if (!needed.contains(file.getFileName().toString())) {
                Files.delete(file);
            }
        }
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder.toRealPath(), 2)) {
            return all.filter(
                            it -> HASH.matcher(String.valueOf(it.getFileName()).replace(PARTIAL, ""))
                                    .matches())
                    .toList();
        }
    }
}
