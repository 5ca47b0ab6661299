package org.hito.audit;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditLogVerifier.Problem;
import org.hito.audit.CheckpointFiles.Reading;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates and reads checkpoints: signed statements of every audit stream's head, stored in files outside the database.
 * Before signing, each stream is verified to continue from the previous checkpoint and from all heads noted since. A stream
 * that fails gets an alarm, and the others are still signed.
 */
@Component
public class Checkpoints {

    private final CheckpointFiles files;
    private final StreamHeadLog log;
    private final ContinuityCheck continuityCheck;
    private final CheckpointTable checkpointTable;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final TransactionTemplate aside;
    private final Clock clock;
    private final Map<String, StreamHead> proved = new ConcurrentHashMap<>();
    private volatile List<AuditLogAlarm> alarms = List.of();
    private volatile List<Signer> signers = List.of();
    private volatile @Nullable Instant looked;
    private volatile boolean running;
    private long taken;

    Checkpoints(
            @Value("${hito.data-dir:./data}") Path data,
            StreamHeadLog log,
            JdbcTemplate jdbc,
            TransactionTemplate transaction,
            JsonMapper json,
            Clock clock) {
        this.files = new CheckpointFiles(data, json);
        this.log = log;
        this.continuityCheck = new ContinuityCheck(jdbc, json);
        this.jdbc = jdbc;
        this.checkpointTable = new CheckpointTable(jdbc);
        this.transaction = transaction;
        this.aside = new TransactionTemplate(Objects.requireNonNull(transaction.getTransactionManager()));
        aside.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        this.clock = clock;
    }

    /** @param hash SHA-256 (hex) of the signed statement */
    public record Checkpoint(long number, Instant at, String hash) {}

    /**
     * An instance that writes to the audit log, as a checkpoint first saw it.
     *
     * @param stream the stream in which it was first seen
     * @param seq the number of the first entry that it signed there
     */
    public record Signer(String publicKey, Instant since, String stream, long seq) {}

    /** All alarms raised since the first checkpoint. */
    public List<AuditLogAlarm> alarms() {
        return alarms;
    }

    public List<AuditLogAlarm> alarms(AuditStream stream) {
        return alarms.stream().filter(it -> it.stream().equals(stream.name())).toList();
    }

    /** The public key of this instance. */
    public String publicKey() {
        return files.publicKey();
    }

    /** The instances that write to the audit log, as far as checkpoints have seen them. */
    public List<Signer> signers() {
        return signers;
    }

    /** When the streams were last verified against the checkpoints and signed. */
    @Nullable
    Instant last() {
        return looked;
    }

    /**
     * Called at startup. Returns the last checkpoint if the previous run did not shut down cleanly, and so did not sign its
     * last entries.
     */
    Optional<Checkpoint> begin() {
        LastCheckpoints before = files.read().run();
        running = true;
        return Optional.ofNullable(before)
                .map(LastCheckpoints::last)
                .filter(SignedCheckpoint::leftRunning)
                .map(SignedCheckpoint::told);
    }

    /** Creates the final checkpoint at shutdown. */
    Checkpoint end() {
        running = false;
        return make();
    }

    /** Returns the latest checkpoint, creating one if anything has been committed since. */
    public Checkpoint make() {
        return make(List.of(), Set.of());
    }

    /** Returns a checkpoint that lists the stream's current head, creating one if needed. For documents that print it. */
    public Checkpoint naming(AuditStream stream) {
        return make(List.of(), Set.of(), stream.name());
    }

    /**
     * Returns the numbers of the first checkpoints that cover these entries, in ascending order, creating one if needed. For
     * many streams it returns the last full checkpoint and those after it. A stream that is known to be broken is no longer
     * signed, so it may not be covered.
     *
     * @param wanted the number of the last entry to cover, by stream
     */
    public List<Long> covering(Map<String, Long> wanted) {
        if (!files.read().reaches(wanted)) {
            make();
        }
        return new CoveringCheckpoints(files, wanted).numbers();
    }

    /**
     * Returns the last entry before {@code seq} that, with all its predecessors, still matches a head noted outside the
     * database; 0 if there is none. If a stream was rewritten from some entry on, only the noted heads reveal it, so every
     * later entry may be forged.
     */
    public long provedBefore(String stream, long seq) {
        return now(() -> proved(stream, seq));
    }

    private long proved(String stream, long seq) {
        SavedStreamHeads noted = pins();
        StreamHead signed = proved.get(stream);
        if (signed == null || signed.seq() >= seq || !continuityCheck.isUnchanged(stream, signed)) {
            signed = lastSigned(stream, seq);
            proved.put(stream, signed);
        }
        long seen = continuityCheck.lastUnchanged(stream, noted.of(stream).headMap(seq));
        return Math.min(Math.max(signed.seq(), seen), continuityCheck.validUntil(stream, noted));
    }

    /** Searched only once, because later checkpoints do not list a broken stream and their number keeps growing. */
    private StreamHead lastSigned(String stream, long before) {
        for (Path file : files.newestFirst()) {
            SignedCheckpoint signed = files.read(file);
            StreamHead seen = signed == null ? null : signed.heads().get(stream);
            if (seen != null && seen.seq() < before && continuityCheck.isUnchanged(stream, seen)) {
                return seen;
            }
        }
        return StreamHead.START;
    }

    public ExportedCheckpoint numbered(long number) {
        return files.numbered(number).orElseThrow();
    }

    /** The latest checkpoints of other instances. */
    public List<ExportedCheckpoint> ofOthers() {
        return checkpointTable.ofOthers(files.publicKey()).stream()
                .map(files::seen)
                .toList();
    }

    /** Finds a checkpoint by the number and hash that signed minutes print. Empty if another instance made it. */
    public Optional<ExportedCheckpoint> find(long number, String hash) {
        return files.numbered(number).filter(it -> it.hash().equals(hash));
    }

    /** The files of all checkpoints made by this instance, newest first. */
    List<Path> files() {
        return files.newestFirst();
    }

    /** Ed25519 signature of a text by the key that signs checkpoints. */
    public byte[] sign(String text) {
        return files.sign(text);
    }

    /**
     * Creates a checkpoint that also stores the alarms of a verification. It takes a connection before the lock, to avoid a
     * deadlock.
     *
     * @param whole streams that are valid again: their alarms are resolved, and they are signed again
     */
    Checkpoint make(List<AuditLogAlarm> found, Set<String> whole) {
        return make(found, whole, null);
    }

    private Checkpoint make(List<AuditLogAlarm> found, Set<String> whole, @Nullable String named) {
        return now(() -> Objects.requireNonNull(transaction.execute(status -> next(found, whole, named))));
    }

    /** Runs the work on current data, because an as-of read would miss all later entries. */
    <T> T now(Supplier<T> work) {
        return AsOfTime.read() == null ? work.get() : Objects.requireNonNull(aside.execute(status -> work.get()));
    }

    /** Reserves the numbers up to this one, which belong to checkpoints stored elsewhere. */
    synchronized void reserveUpTo(long number) {
        taken = number;
    }

    private synchronized Checkpoint next(List<AuditLogAlarm> found, Set<String> whole, @Nullable String named) {
        List<Path> covered = log.rotate();
        Reading reading = files.read();
        Set<Flaw> flaws = checkpointTable.flaws(reading, taken);
        LastCheckpoints run = reading.run();
        // after a flaw nothing is trusted: every stream is verified from its first entry and listed again
        LastCheckpoints known = run != null && run.last().checked() && flaws.isEmpty() ? run : null;
        SavedStreamHeads savedStreamHeads = pins(reading);
        CommitsSinceCheckpoint commitsSinceCheckpoint = new CommitsSinceCheckpoint(jdbc, reading);
        Map<String, StreamHead> heads = continuityCheck.heads();
        Instant now = clock.instant();

        List<AuditLogAlarm> all =
                new ArrayList<>(run == null ? List.of() : run.last().alarms());
        all.replaceAll(it -> it.noted() && it.stands() && whole.contains(it.stream()) ? it.mended(now) : it);
        all.replaceAll(it -> isRestored(it) ? it.mended(now) : it);
        flaws.stream()
                .flatMap(it -> it == Flaw.CHECKPOINT_CHANGED
                        ? reading.changed().stream().map(number -> new Problem(number, it))
                        : Stream.of(new Problem(0, it)))
                .forEach(it -> add(all, AuditLogAlarm.found(AuditLogAlarm.CHECKPOINTS, it, now)));
        found.forEach(it -> add(all, it));
        continuityCheck
                .breaks(
                        known == null ? Map.of() : known.heads(),
                        savedStreamHeads,
                        heads,
                        AuditLogAlarm.broken(all),
                        commitsSinceCheckpoint.check(),
                        now)
                .forEach(it -> add(all, it));
        all.replaceAll(it -> commitsSinceCheckpoint.withSignedAfter(
                it,
                Math.max(heads.getOrDefault(it.stream(), StreamHead.START).seq(), savedStreamHeads.last(it.stream()))));
        heads.keySet().removeAll(AuditLogAlarm.broken(all));

        List<Signer> met = commitsSinceCheckpoint.signers(now);
        Checkpoint signed = sign(reading, known, new State(now, heads, all, met), named);
        alarms = List.copyOf(all);
        signers = met;
        looked = now;
        AuditLogAlarm.broken(all).forEach(it -> log.keep(it, continuityCheck.toKeep(it, savedStreamHeads.of(it))));
        log.drop(covered);
        return signed;
    }

    /** The state to sign. */
    private record State(Instant at, Map<String, StreamHead> heads, List<AuditLogAlarm> alarms, List<Signer> signers) {}

    /** What was appended since the last checkpoint. */
    CommitsSinceCheckpoint appended() {
        return new CommitsSinceCheckpoint(jdbc, files.read());
    }

    /**
     * Lists only the streams that changed, and all streams only occasionally, so that storage grows with activity and not
     * with the number of streams.
     */
    private Checkpoint sign(Reading reading, @Nullable LastCheckpoints known, State now, @Nullable String named) {
        if (known == null) {
            return write(reading, now, null, now.heads);
        }
        Map<String, StreamHead> listed = known.moved(now.heads);
        StreamHead namedHead = named == null ? null : now.heads.get(named);
        if (named != null && namedHead != null && !names(known.last(), named, namedHead)) {
            listed.put(named, namedHead);
        }
        if (listed.isEmpty() && known.last().hasSameState(now.alarms, now.signers, running)) {
            return known.last().told();
        }
        return known.listAllNext(listed.size(), now.heads.size())
                ? write(reading, now, null, now.heads)
                : write(reading, now, known.last().lastFullNumber(), listed);
    }

    private boolean names(SignedCheckpoint last, String stream, StreamHead head) {
        return files.numbered(last.number())
                .filter(it -> head.equals(it.heads().get(stream)))
                .isPresent();
    }

    private Checkpoint write(Reading reading, State now, @Nullable Long whole, Map<String, StreamHead> listed) {
        LastCheckpoints run = reading.run();
        long next = Math.max(taken, Math.max(reading.last(), checkpointTable.last())) + 1;
        String previous = run == null ? "" : run.last().hash();
        SignedCheckpoint signed = files.write(
                next,
                SignedCheckpoint.statement(next, now.at, previous, whole, listed, now.alarms, now.signers, running));
        checkpointTable.add(signed, files.content(next));
        return signed.told();
    }

    /** All heads noted outside the database that no later checkpoint proves yet. */
    synchronized SavedStreamHeads pins() {
        return pins(files.read());
    }

    /** The same, after reading all underlying files again. A damaged file raises an alarm. */
    SavedStreamHeads pinsReadAnew() {
        Instant now = clock.instant();
        List<AuditLogAlarm> changed = files.changed().stream()
                .map(it ->
                        AuditLogAlarm.found(AuditLogAlarm.CHECKPOINTS, new Problem(it, Flaw.CHECKPOINT_CHANGED), now))
                .toList();
        if (!files.readAnew().flaws().isEmpty()
                || alarms.stream().anyMatch(this::isRestored)
                || changed.stream().anyMatch(it -> alarms.stream().noneMatch(it::same))) {
            make(changed, Set.of());
        }
        return pins();
    }

    /** Whether a changed checkpoint has been restored. A valid signature proves this, because only Hito has the key. */
    private boolean isRestored(AuditLogAlarm alarm) {
        return alarm.stands()
                && alarm.flaw() == Flaw.CHECKPOINT_CHANGED
                && alarm.seq() > 0
                && files.isIntact(alarm.seq());
    }

    private SavedStreamHeads pins(Reading reading) {
        SavedStreamHeads savedStreamHeads = reading.pins();
        log.read(savedStreamHeads);
        return savedStreamHeads;
    }

    private static void add(List<AuditLogAlarm> all, AuditLogAlarm found) {
        if (all.stream().noneMatch(found::same)) {
            all.add(found);
        }
    }
}
