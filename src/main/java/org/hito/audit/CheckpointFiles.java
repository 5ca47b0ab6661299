package org.hito.audit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.Checkpoints.Signer;
import org.hito.audit.commit.CheckpointKey;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores checkpoints (signed snapshots of the audit log's hashes) as numbered, write-once files, together with their
 * signing key.
 */
final class CheckpointFiles {

    private static final int DIGITS = 8;

    private final Path folder;
    private final Path key;
    private final JsonMapper json;

    /** The last checkpoints that were verified. The next read starts there. */
    private volatile @Nullable LastCheckpoints known;

    CheckpointFiles(Path data, JsonMapper json) {
        this.folder = folder(data);
        this.key = CheckpointKey.file(data);
        this.json = json;
    }

    static Path folder(Path data) {
        return data.toAbsolutePath().normalize().resolve("checkpoints");
    }

    /** Whether any checkpoint was ever created in this folder. */
    boolean exist() {
        return Files.exists(key);
    }

    List<Path> newestFirst() {
        return newestFirst(folder);
    }

    static List<Path> newestFirst(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(it -> it.getFileName().toString().matches("\\d{" + DIGITS + ",}\\.json"))
                    .sorted(Comparator.comparing(CheckpointFiles::number).reversed())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Highest number of a file, readable or not; 0 where there is none. */
    long last() {
        return newestFirst().stream().findFirst().map(CheckpointFiles::number).orElse(0L);
    }

    static long number(Path file) {
        return Long.parseLong(file.getFileName().toString().replace(".json", ""));
    }

    private Path file(long number) {
        return folder.resolve(String.format("%0" + DIGITS + "d.json", number));
    }

    /**
     * The checkpoints to verify the audit log against.
     *
     * @param run the last full checkpoint and those after it; null if none can be read
     * @param seen the stream heads that they recorded; a checkpoint made after a verification proves all earlier ones
     * @param flaws problems with the files themselves
     * @param changed the numbers of the files that were changed after signing
     * @param last the highest file number, readable or not
     */
    record Reading(
            @Nullable LastCheckpoints run,
            List<Map<String, StreamHead>> seen,
            Set<Flaw> flaws,
            List<Long> changed,
            long last) {

        boolean reaches(Map<String, Long> wanted) {
            return run != null && flaws.isEmpty() && run.reach(wanted);
        }

        /**
         * For each stream, the number of the last entry that needs no commit signature. All entries after the first
         * checkpoint that lists signers need one. If files are missing or changed, which already raises an alarm, the
         * requirement starts anew.
         */
        ToLongFunction<String> proved() {
            if (run == null) {
                return stream -> Long.MAX_VALUE;
            }
            Map<String, Long> proved = new HashMap<>();
            boolean strict = flaws.isEmpty() && run.last().requiresSignatures();
            if (strict) {
                run.heads().forEach((stream, head) -> proved.put(stream, head.seq()));
            }
            for (AuditLogAlarm it : run.last().alarms()) {
                Long after = it.signedAfter();
                if (it.stands() && after != null) {
                    proved.put(it.stream(), after);
                }
            }
            return stream -> proved.getOrDefault(stream, strict ? 0 : Long.MAX_VALUE);
        }

        /** The instances that have signed commits so far. */
        List<Signer> signers() {
            return run == null ? List.of() : run.last().signers();
        }

        SavedStreamHeads pins() {
            SavedStreamHeads savedStreamHeads = new SavedStreamHeads();
            seen.forEach(heads -> heads.forEach(savedStreamHeads::add));
            return savedStreamHeads;
        }
    }

    /**
     * Reads the checkpoints and checks that each refers to its predecessor, back to the last verified full checkpoint or to
     * the last one that was already checked.
     */
    Reading read() {
        LastCheckpoints before = known;
        List<Path> files = newestFirst();
        Deque<SignedCheckpoint> later = new ArrayDeque<>();
        Set<Flaw> flaws = EnumSet.noneOf(Flaw.class);
        List<Long> changed = new ArrayList<>();
        String key = files.isEmpty() ? "" : key().publicKey();
        boolean whole = files.isEmpty();
        SignedCheckpoint next = null;
        for (int i = 0; i < files.size() && !whole; i++) {
            SignedCheckpoint found = read(files.get(i));
            if (found == null) {
                flaws.add(Flaw.CHECKPOINT_CHANGED);
                changed.add(number(files.get(i)));
            } else {
                if (!found.publicKey().equals(key)) {
                    flaws.add(Flaw.KEY_CHANGED);
                }
                if (next != null && !next.follows(found)) {
                    flaws.add(Flaw.CHECKPOINTS_LOST);
                }
                if (before != null && before.endsWith(found, files.subList(i, files.size()))) {
                    return reading(before, later, flaws, changed, number(files.get(0)));
                }
                later.addFirst(found);
                whole = found.checked() && found.listsAll();
            }
            next = found;
        }
        if (flaws.isEmpty() && !later.isEmpty() && !later.getFirst().listsAll()) {
            flaws.add(Flaw.CHECKPOINTS_LOST);
        }
        return reading(null, later, flaws, changed, files.isEmpty() ? 0 : number(files.get(0)));
    }

    private Reading reading(
            @Nullable LastCheckpoints before,
            Collection<SignedCheckpoint> later,
            Set<Flaw> flaws,
            List<Long> changed,
            long last) {
        if (before == null && later.isEmpty()) {
            return new Reading(null, List.of(), flaws, changed, last);
        }
        LastCheckpoints run = LastCheckpoints.of(before, later);
        boolean right = flaws.isEmpty() && run.last().checked();
        known = right ? run : null;
        List<Map<String, StreamHead>> seen = new ArrayList<>();
        if (right) {
            seen.add(run.heads());
        } else {
            later.forEach(it -> seen.add(it.heads()));
            Optional.ofNullable(before).map(LastCheckpoints::heads).ifPresent(seen::add);
        }
        return new Reading(run, seen, flaws, changed, last);
    }

    /** Reads all checkpoints since the last full one, ignoring earlier results. */
    Reading readAnew() {
        known = null;
        return read();
    }

    /**
     * The numbers of all checkpoints that were changed after signing, or are missing although a later one refers to them. A
     * normal read stops at the last full checkpoint and would not see them.
     */
    List<Long> changed() {
        Map<Long, SignedCheckpoint> right = new TreeMap<>();
        Set<String> hashes = new HashSet<>(Set.of(""));
        List<Long> changed = new ArrayList<>();
        for (Path file : newestFirst()) {
            long number = number(file);
            SignedCheckpoint found = read(file);
            if (found == null || found.number() != number) {
                changed.add(number);
            } else {
                right.put(number, found.withoutHeads());
                hashes.add(found.hash());
            }
        }
        right.forEach((number, it) -> {
            // a changed file is already listed
            if (!hashes.contains(it.previous()) && !changed.contains(number - 1)) {
                changed.add(number - 1);
            }
        });
        return changed;
    }

    /** Whether this checkpoint is currently as it was signed here, even if it was changed in between. */
    boolean isIntact(long number) {
        SignedCheckpoint found = Files.exists(file(number)) ? read(file(number)) : null;
        return found != null
                && found.told().number() == number
                && found.publicKey().equals(publicKey());
    }

    /** Returns null if the file was changed after signing. */
    @Nullable
    SignedCheckpoint read(Path file) {
        try {
            JsonNode kept = json.readTree(file.toFile());
            String statementText = kept.path("statement").asString("");
            String publicKey = kept.path("publicKey").asString("");
            return CheckpointKey.signed(
                            publicKey, statementText, kept.path("signature").asString(""))
                    ? new SignedCheckpoint(hash(statementText), publicKey, json.readTree(statementText))
                    : null;
        } catch (JacksonException notWhole) {
            return null;
        }
    }

    Optional<ExportedCheckpoint> numbered(long number) {
        return Files.exists(file(number)) ? Optional.of(seen(content(number))) : Optional.empty();
    }

    /** The file's exact content. */
    String content(long number) {
        try {
            return Files.readString(file(number));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ExportedCheckpoint seen(String content) {
        JsonNode kept = json.readTree(content);
        String statementText = kept.path("statement").asString("");
        SignedCheckpoint signed = new SignedCheckpoint(
                hash(statementText), kept.path("publicKey").asString(""), json.readTree(statementText));
        return new ExportedCheckpoint(content, signed.hash(), signed.heads());
    }

    String publicKey() {
        return key().publicKey();
    }

    /** Signs a text with the checkpoint key. Checkpoint statements begin differently, so the two cannot be confused. */
    byte[] sign(String statementText) {
        return Base64.getDecoder().decode(key().sign(statementText));
    }

    SignedCheckpoint write(long number, TreeMap<String, Object> statement) {
        String statementText = HashChain.canonical(statement);
        CheckpointKey key = key();
        TreeMap<String, Object> kept = new TreeMap<>();
        kept.put("statement", statementText);
        kept.put("signature", key.sign(statementText));
        kept.put("publicKey", key.publicKey());
        try {
            Path draft = Files.createTempFile(folder, ".checkpoint", null);
            Files.writeString(draft, json.writeValueAsString(kept));
            try (FileChannel written = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            Files.move(draft, file(number), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new SignedCheckpoint(hash(statementText), key.publicKey(), json.readTree(statementText));
    }

    /** Read each time, because the key is lost with its folder if that disappears while Hito runs. */
    private CheckpointKey key() {
        return CheckpointKey.readOrCreate(key);
    }

    private static String hash(String statementText) {
        return HexFormat.of().formatHex(HashChain.link(new byte[0], statementText));
    }
}
