package org.hito.platform.backup;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.hito.platform.backup.BackupManifest.Table;
import org.hito.platform.startup.ProgramVersion;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Reads a backup: a zip file with its manifest in {@code backup.json}. */
public final class BackupFile implements AutoCloseable {

    static final String CONTENTS = "backup.json";

    /**
     * The list of people whose data were erased. It is stored outside the database, so that restoring an older backup does
     * not bring the data back.
     */
    static final String ERASURES = "erasures.jsonl";

    private static final String PROOFS = "checkpoints/";

    private final ZipFile zip;
    private final BackupManifest contents;
    private final EvidenceStore evidence;

    private BackupFile(ZipFile zip, BackupManifest contents, EvidenceStore evidence) {
        this.zip = zip;
        this.contents = contents;
        this.evidence = evidence;
    }

    static Path folder(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().normalize().getParent());
    }

    public static BackupFile open(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new BackupFailed("There is no backup %s.".formatted(file.toAbsolutePath()));
        }
        try {
            ZipFile zip = new ZipFile(file.toFile());
            try {
                return new BackupFile(zip, contents(zip, file), new EvidenceStore(folder(file)));
            } catch (IOException | RuntimeException e) {
                zip.close();
                throw e;
            }
        } catch (ZipException e) {
            throw new BackupFailed("%s is no backup of Hito, or not all of it has arrived.".formatted(file), e);
        } catch (IOException e) {
            throw new BackupFailed("%s cannot be read (%s).".formatted(file, e.getMessage()), e);
        }
    }

    private static BackupManifest contents(ZipFile zip, Path file) throws IOException {
        ZipEntry entry = zip.getEntry(CONTENTS);
        if (entry == null) {
            throw new BackupFailed("%s is no backup of Hito: it has no %s.".formatted(file, CONTENTS));
        }
        BackupManifest contents;
        try (InputStream in = checked(zip, entry)) {
            contents = JsonMapper.builder().build().readValue(in.readAllBytes(), BackupManifest.class);
        } catch (JacksonException e) {
            throw new BackupFailed("%s is no backup of Hito: its %s says nothing.".formatted(file, CONTENTS), e);
        }
        Set<String> unknown = SchemaMigrator.unknown(contents.migrations());
        if (contents.format() > BackupManifest.SHARED_EVIDENCE || !unknown.isEmpty()) {
            throw new BackupFailed(
                    "The backup %s was written by Hito %s, and this is the older %s: restore it with Hito %s or newer."
                            .formatted(file, contents.version(), ProgramVersion.current(), contents.version()));
        }
        return contents;
    }

    public BackupManifest contents() {
        return contents;
    }

    EvidenceStore evidence() {
        return evidence;
    }

    /** The SHA-256 of each evidence file that this backup needs from the store beside it. */
    List<String> sharedEvidence() throws IOException {
        List<String> hashes = new ArrayList<>();
        for (Table table : contents.tables()) {
            if (contents.sharesEvidence() && table.holdsEvidence()) {
                try (BufferedReader lines = lines(table)) {
                    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                        hashes.add(line.substring(line.lastIndexOf('\t') + 1));
                    }
                }
            }
        }
        return hashes;
    }

    /** Refuses a restore into an embedded database that the disk cannot hold. */
    public void requireDiskSpace(Path folder) throws IOException {
        long shared = 0;
        for (String sha256 : sharedEvidence()) {
            shared += evidence.file(sha256).toFile().length();
        }
        requireDiskSpace(folder, shared + shared / 10);
    }

    /** A trial does not load shared evidence files. */
    public void requireDiskSpaceForTrial(Path folder) throws IOException {
        requireDiskSpace(folder, 0);
    }

    /** Rows take about as much again for their indexes. Evidence files take little more than half of their hexadecimal text. */
    private void requireDiskSpace(Path folder, long more) throws IOException {
        long needed = more
                + zip.stream()
                        .mapToLong(it ->
                                it.getName().endsWith("/document.copy") ? it.getSize() * 11 / 20 : 2 * it.getSize())
                        .sum();
        long free = Files.getFileStore(folder).getUsableSpace();
        if (free < needed) {
            throw new BackupFailed(
                    "There is not enough room in %s to restore the backup: %d MB are free, and it may take %d MB."
                            .formatted(folder, free >> 20, (needed >> 20) + 1));
        }
    }

    InputStream rows(Table table) throws IOException {
        ZipEntry entry = zip.getEntry(table.file());
        if (entry == null) {
            throw new IOException("it lacks " + table.file());
        }
        return checked(zip, entry);
    }

    BufferedReader lines(Table table) throws IOException {
        return new BufferedReader(new InputStreamReader(rows(table), StandardCharsets.UTF_8));
    }

    /** Fails at the end of a damaged entry. {@link ZipFile} itself does not compare checksums. */
    static InputStream checked(ZipFile zip, ZipEntry entry) throws IOException {
        return new CheckedInputStream(zip.getInputStream(entry), new CRC32()) {
            @Override
            public int read(byte[] buffer, int from, int length) throws IOException {
                int read = super.read(buffer, from, length);
                if (read < 0 && getChecksum().getValue() != entry.getCrc()) {
                    throw new IOException(entry.getName() + " is damaged");
                }
                return read;
            }
        };
    }

    /** Reads every part, and throws if one is damaged or a shared evidence file is missing. It needs no database. */
    public void requireReadable() {
        try {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (InputStream in = checked(zip, entry)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
            for (String sha256 : sharedEvidence()) {
                if (!Files.isRegularFile(evidence.file(sha256))) {
                    throw new IOException("the evidence file " + sha256 + " is missing");
                }
            }
        } catch (IOException e) {
            throw new BackupFailed("%s cannot be read (%s).".formatted(zip.getName(), e.getMessage()), e);
        }
    }

    /** Extracts the checkpoints into their folder under {@code data}. */
    public void unpackCheckpoints(Path data) throws IOException {
        Path folder = Files.createDirectories(data.resolve(PROOFS), OwnerOnlyPermissions.folder());
        for (ZipEntry entry : Collections.list(zip.entries())) {
            if (entry.getName().startsWith(PROOFS)) {
                Path file =
                        folder.resolve(Path.of(entry.getName()).getFileName().toString());
                Files.createFile(file, OwnerOnlyPermissions.file());
                try (InputStream in = zip.getInputStream(entry);
                        var out = Files.newOutputStream(file)) {
                    in.transferTo(out);
                }
            }
        }
    }

    static String qualifiedName(Connection connection, Table table) throws SQLException {
        String schema = table.past() ? "hito_was" : connection.getSchema();
        return "\"%s\".\"%s\"".formatted(schema, table.name());
    }

    @Override
    public void close() {
        try {
            zip.close();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
