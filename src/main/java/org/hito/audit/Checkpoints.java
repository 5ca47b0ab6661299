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
import org.hito.audit.CheckpointFiles.Reading;
import org.hito.audit.TrailVerifier.Flaw;
import org.hito.audit.TrailVerifier.Problem;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Signed statements of where every stream stands, in files outside the database. One is signed only after the streams were shown
 * to continue the one before and all that was noted since; a stream that does not is marked from then on, and the rest is signed.
 */
@Component
public class Checkpoints {

    private final CheckpointFiles files;
    private final HeadLog log;
    private final Continuity continuity;
    private final RememberedCheckpoints remembered;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final TransactionTemplate aside;
    private final Clock clock;
    private final Map<String, Pin> proved = new ConcurrentHashMap<>();
    private volatile List<TrailAlarm> alarms = List.of();
    private volatile List<Signer> signers = List.of();
    private volatile @Nullable Instant looked;
    private volatile boolean running;
    private long taken;

    Checkpoints(
            @Value("${hito.data-dir:./data}") Path data,
            HeadLog log,
            JdbcTemplate jdbc,
            TransactionTemplate transaction,
            JsonMapper json,
            Clock clock) {
        this.files = new CheckpointFiles(data, json);
        this.log = log;
        this.continuity = new Continuity(jdbc, json);
        this.jdbc = jdbc;
        this.remembered = new RememberedCheckpoints(jdbc);
        this.transaction = transaction;
        this.aside = new TransactionTemplate(Objects.requireNonNull(transaction.getTransactionManager()));
        aside.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        this.clock = clock;
    }

    /** @param hash SHA-256 (hex) of the signed statement */
    public record Checkpoint(long number, Instant at, String hash) {}

    /**
     * A copy of the application that writes the trail, as a checkpoint first met it.
     *
     * @param stream history in which it was met
     * @param seq number of the first entry there that it signed
     */
    public record Signer(String publicKey, Instant since, String stream, long seq) {}

    /** What was ever found not to continue, since the first checkpoint. */
    public List<TrailAlarm> alarms() {
        return alarms;
    }

    public List<TrailAlarm> alarms(AuditStream stream) {
        return alarms.stream().filter(it -> it.stream().equals(stream.name())).toList();
    }

    /** Of this copy of the application. */
    public String publicKey() {
        return files.publicKey();
    }

    /** Copies of the application that write the trail, as far as checkpoints have met them. */
    public List<Signer> signers() {
        return signers;
    }

    /** When all was last held against the checkpoints, and signed. */
    @Nullable
    Instant last() {
        return looked;
    }

    /** The application begins to run. Answers the last checkpoint if it was running then as well, and has not signed what it wrote last. */
    Optional<Checkpoint> begin() {
        LastCheckpoints before = files.read().run();
        running = true;
        return Optional.ofNullable(before)
                .map(LastCheckpoints::last)
                .filter(SignedCheckpoint::leftRunning)
                .map(SignedCheckpoint::told);
    }

    /** The last checkpoint of this run. */
    Checkpoint end() {
        running = false;
        return make();
    }

    /** The last checkpoint, made now if something has been committed since. */
    public Checkpoint make() {
        return make(List.of(), Set.of());
    }

    /** The last checkpoint if it names where a stream stands now, or one that does: for a paper that prints it. */
    public Checkpoint naming(AuditStream stream) {
        return make(List.of(), Set.of(), stream.name());
    }

    /**
     * Numbers of the checkpoints that first saw these streams as far as that, lowest first; one is made where there is none. Of many
     * streams it is the last that lists all, and those after it. A stream that is known to be broken is signed no longer: they do
     * not reach.
     *
     * @param wanted number of the last entry by stream
     */
    public List<Long> covering(Map<String, Long> wanted) {
        if (!files.read().reaches(wanted)) {
            make();
        }
        return new CoveringCheckpoints(files, wanted).numbers();
    }

    /**
     * Number of the last entry of a stream before that one which is still as it was noted outside the database, with all that lead to it; 0
     * where there is none. Whoever writes a history anew from some entry on leaves nothing wrong but what was noted: all after the last that
     * fits may be false.
     */
    public long provedBefore(String stream, long seq) {
        return now(() -> proved(stream, seq));
    }

    private long proved(String stream, long seq) {
        Pins noted = pins();
        Pin signed = proved.get(stream);
        if (signed == null || signed.seq() >= seq || !continuity.stands(stream, signed)) {
            signed = lastSigned(stream, seq);
            proved.put(stream, signed);
        }
        long seen = continuity.lastStanding(stream, noted.of(stream).headMap(seq));
        return Math.min(Math.max(signed.seq(), seen), continuity.wholeUntil(stream, noted));
    }

    /** Looked for once: later checkpoints do not list a stream that is broken, and they become many. */
    private Pin lastSigned(String stream, long before) {
        for (Path file : files.newestFirst()) {
            SignedCheckpoint signed = files.read(file);
            Pin seen = signed == null ? null : signed.heads().get(stream);
            if (seen != null && seen.seq() < before && continuity.stands(stream, seen)) {
                return seen;
            }
        }
        return Pin.START;
    }

    public SeenCheckpoint numbered(long number) {
        return files.numbered(number).orElseThrow();
    }

    /** The last ones of other copies of the application. */
    public List<SeenCheckpoint> ofOthers() {
        return remembered.ofOthers(files.publicKey()).stream().map(files::seen).toList();
    }

    /** One that is known by its number and hash, as signed minutes print them; another copy may have made it. */
    public Optional<SeenCheckpoint> find(long number, String hash) {
        return files.numbered(number).filter(it -> it.hash().equals(hash));
    }

    /** All that were made here, newest first. */
    List<Path> files() {
        return files.newestFirst();
    }

    /** Ed25519 signature of a text by the key that signs checkpoints. */
    public byte[] sign(String text) {
        return files.sign(text);
    }

    /**
     * Keeps what a check has found besides. Its connection comes before its turn, or all could wait for one another.
     *
     * @param whole streams that are right again: their alarms say so from now on, and they are signed again
     */
    Checkpoint make(List<TrailAlarm> found, Set<String> whole) {
        return make(found, whole, null);
    }

    private Checkpoint make(List<TrailAlarm> found, Set<String> whole, @Nullable String named) {
        return now(() -> Objects.requireNonNull(transaction.execute(status -> next(found, whole, named))));
    }

    /** What is checked and signed is what stands now: who reads an earlier day would miss all that came later. */
    <T> T now(Supplier<T> work) {
        return PastMoment.read() == null ? work.get() : Objects.requireNonNull(aside.execute(status -> work.get()));
    }

    /** Numbers up to this one belong to checkpoints that lie elsewhere, and are not given out again. */
    synchronized void goOnAfter(long number) {
        taken = number;
    }

    private synchronized Checkpoint next(List<TrailAlarm> found, Set<String> whole, @Nullable String named) {
        List<Path> covered = log.turn();
        Reading reading = files.read();
        Set<Flaw> flaws = remembered.flaws(reading, taken);
        LastCheckpoints run = reading.run();
        // with a flaw nothing is taken for granted: all is checked from the first entry, and every stream is listed
        // again
        LastCheckpoints known = run != null && run.last().checked() && flaws.isEmpty() ? run : null;
        Pins pins = pins(reading);
        Appended appended = new Appended(jdbc, reading);
        Map<String, Pin> heads = continuity.heads();
        Instant now = clock.instant();

        List<TrailAlarm> all =
                new ArrayList<>(run == null ? List.of() : run.last().alarms());
        all.replaceAll(it -> it.noted() && it.stands() && whole.contains(it.stream()) ? it.mended(now) : it);
        all.replaceAll(it -> putBack(it) ? it.mended(now) : it);
        flaws.stream()
                .flatMap(it -> it == Flaw.CHECKPOINT_CHANGED
                        ? reading.changed().stream().map(number -> new Problem(number, it))
                        : Stream.of(new Problem(0, it)))
                .forEach(it -> add(all, TrailAlarm.found(TrailAlarm.CHECKPOINTS, it, now)));
        found.forEach(it -> add(all, it));
        continuity
                .breaks(
                        known == null ? Map.of() : known.heads(),
                        pins,
                        heads,
                        TrailAlarm.broken(all),
                        appended.check(),
                        now)
                .forEach(it -> add(all, it));
        all.replaceAll(it -> appended.told(
                it, Math.max(heads.getOrDefault(it.stream(), Pin.START).seq(), pins.last(it.stream()))));
        heads.keySet().removeAll(TrailAlarm.broken(all));

        List<Signer> met = appended.signers(now);
        Checkpoint signed = sign(reading, known, new Standing(now, heads, all, met), named);
        alarms = List.copyOf(all);
        signers = met;
        looked = now;
        TrailAlarm.broken(all).forEach(it -> log.keep(it, continuity.toKeep(it, pins.of(it))));
        log.drop(covered);
        return signed;
    }

    /** What is to be signed. */
    private record Standing(Instant at, Map<String, Pin> heads, List<TrailAlarm> alarms, List<Signer> signers) {}

    /** What was appended since the last checkpoint. */
    Appended appended() {
        return new Appended(jdbc, files.read());
    }

    /** Lists what moved since, and all streams only now and then: what is written grows with what happens, not with their number. */
    private Checkpoint sign(Reading reading, @Nullable LastCheckpoints known, Standing now, @Nullable String named) {
        if (known == null) {
            return write(reading, now, null, now.heads);
        }
        Map<String, Pin> listed = known.moved(now.heads);
        Pin asked = named == null ? null : now.heads.get(named);
        if (named != null && asked != null && !names(known.last(), named, asked)) {
            listed.put(named, asked);
        }
        if (listed.isEmpty() && known.last().says(now.alarms, now.signers, running)) {
            return known.last().told();
        }
        return known.listAllNext(listed.size(), now.heads.size())
                ? write(reading, now, null, now.heads)
                : write(reading, now, known.last().whole(), listed);
    }

    private boolean names(SignedCheckpoint last, String stream, Pin head) {
        return files.numbered(last.number())
                .filter(it -> head.equals(it.heads().get(stream)))
                .isPresent();
    }

    private Checkpoint write(Reading reading, Standing now, @Nullable Long whole, Map<String, Pin> listed) {
        LastCheckpoints run = reading.run();
        long next = Math.max(taken, Math.max(reading.last(), remembered.last())) + 1;
        String previous = run == null ? "" : run.last().hash();
        SignedCheckpoint signed = files.write(
                next,
                SignedCheckpoint.statement(next, now.at, previous, whole, listed, now.alarms, now.signers, running));
        remembered.add(signed, files.content(next));
        return signed.told();
    }

    /** All that was noted outside the database and is not yet proved by a later checkpoint. */
    synchronized Pins pins() {
        return pins(files.read());
    }

    /** The same after every file that it rests on was read again; what is wrong with one is an alarm from then on. */
    Pins pinsReadAnew() {
        Instant now = clock.instant();
        List<TrailAlarm> changed = files.changed().stream()
                .map(it -> TrailAlarm.found(TrailAlarm.CHECKPOINTS, new Problem(it, Flaw.CHECKPOINT_CHANGED), now))
                .toList();
        if (!files.readAnew().flaws().isEmpty()
                || alarms.stream().anyMatch(this::putBack)
                || changed.stream().anyMatch(it -> alarms.stream().noneMatch(it::same))) {
            make(changed, Set.of());
        }
        return pins();
    }

    /** A checkpoint that was changed is right again once it is as it was signed: nobody else has the key. */
    private boolean putBack(TrailAlarm alarm) {
        return alarm.stands()
                && alarm.flaw() == Flaw.CHECKPOINT_CHANGED
                && alarm.seq() > 0
                && files.stands(alarm.seq());
    }

    private Pins pins(Reading reading) {
        Pins pins = reading.pins();
        log.read(pins);
        return pins;
    }

    private static void add(List<TrailAlarm> all, TrailAlarm found) {
        if (all.stream().noneMatch(found::same)) {
            all.add(found);
        }
    }
}
