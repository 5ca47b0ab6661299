package org.hito.audit;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Recomputes a stream from its first entry and names the entries that do not fit; what it finds becomes an alarm. */
@Component
public class TrailVerifier {

    /**
     * @param entries how many were checked
     * @param problems what does not fit now; empty when the stream is whole
     * @param mended what did not fit once and does again
     */
    public record Verdict(String stream, long entries, List<Problem> problems, List<TrailAlarm> mended) {
        public boolean whole() {
            return problems.isEmpty();
        }

        /** The same with neighbours told together: a whole end that is missing is one line. */
        public List<Run> runs() {
            List<Run> runs = new ArrayList<>();
            for (Problem it : problems) {
                Run last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
                if (last != null && last.flaw == it.flaw && last.to + 1 == it.seq) {
                    runs.set(runs.size() - 1, new Run(last.from, it.seq, it.flaw));
                } else {
                    runs.add(new Run(it.seq, it.seq, it.flaw));
                }
            }
            return runs;
        }
    }

    /** Entries one after the other with the same flaw. */
    public record Run(long from, long to, Flaw flaw) {}

    /** What does not fit, at which entry; its sentence is {@code audit.broken.<FLAW>}. */
    @Schema(name = "AuditLogProblem")
    public record Problem(long seq, Flaw flaw) {}

    public enum Flaw {
        NUMBER_MISSING,
        NOT_LINKED,
        HASH_DIFFERS,
        COLUMNS_DIFFER,
        DATA_CHANGED,
        /** Nothing stands there, or something else, and no entry says that it was erased. */
        VALUE_MISSING,
        END_CUT,
        /** No copy of the application has signed that it was written. */
        NOT_SIGNED,
        /** Another entry stood there when it was noted outside the database. */
        CHECKPOINT_DIFFERS,
        /** Checkpoints that were made are not there. */
        CHECKPOINTS_LOST,
        /** A checkpoint no longer has the signature of its content. */
        CHECKPOINT_CHANGED,
        /** The last checkpoints were signed by another key. */
        KEY_CHANGED,
        /** It stands as it was written, and a search did not find it by what it says. */
        NOT_FOUND
    }

    private final JdbcTemplate jdbc;
    private final JsonMapper json;
    private final Checkpoints checkpoints;
    private final Clock clock;

    TrailVerifier(JdbcTemplate jdbc, JsonMapper json, Checkpoints checkpoints, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.checkpoints = checkpoints;
        this.clock = clock;
    }

    /** Every stream, and the checkpoints themselves where something is wrong with them. */
    public List<Verdict> verifyAll() {
        return checkpoints.now(this::all);
    }

    private List<Verdict> all() {
        Pins pins = checkpoints.pinsReadAnew();
        Set<String> names = new LinkedHashSet<>(jdbc.queryForList(
                "SELECT name FROM audit_stream UNION SELECT DISTINCT stream FROM audit_entry ORDER BY 1",
                String.class));
        names.addAll(pins.streams());
        checkpoints.alarms().forEach(it -> names.add(it.stream()));
        names.remove(TrailAlarm.CHECKPOINTS);
        Appended appended = checkpoints.appended();
        List<Walked> walked =
                names.stream().map(name -> walk(name, pins, appended)).toList();
        keep(walked, appended);
        List<Verdict> verdicts =
                new ArrayList<>(walked.stream().map(this::verdict).toList());
        List<Problem> lost = standing(TrailAlarm.CHECKPOINTS);
        if (!lost.isEmpty()) {
            verdicts.add(new Verdict(TrailAlarm.CHECKPOINTS, 0, lost, List.of()));
        }
        return verdicts;
    }

    public Verdict verify(AuditStream stream) {
        return checkpoints.now(() -> one(stream));
    }

    private Verdict one(AuditStream stream) {
        Appended appended = checkpoints.appended();
        Walked walked = walk(stream.name(), checkpoints.pins(), appended);
        keep(List.of(walked), appended);
        return verdict(walked);
    }

    /** @param problems that were found by walking along it just now */
    private record Walked(String stream, long entries, List<Problem> problems) {}

    private Walked walk(String stream, Pins pins, Appended appended) {
        StreamWalk walk = new StreamWalk(jdbc, json, stream, pins, Pin.START, appended.check());
        List<Problem> problems = walk.problems();
        return new Walked(stream, walk.entries(), problems);
    }

    /** An alarm that was not found to be right again counts with what was found now. */
    private Verdict verdict(Walked walked) {
        Set<Problem> problems = new LinkedHashSet<>(walked.problems);
        problems.addAll(standing(walked.stream));
        return new Verdict(
                walked.stream,
                walked.entries,
                List.copyOf(problems),
                alarms(walked.stream).filter(it -> !it.stands()).toList());
    }

    private List<Problem> standing(String stream) {
        return alarms(stream)
                .filter(TrailAlarm::stands)
                .map(TrailAlarm::problem)
                .toList();
    }

    private Stream<TrailAlarm> alarms(String stream) {
        return checkpoints.alarms().stream().filter(it -> it.stream().equals(stream));
    }

    private void keep(List<Walked> all, Appended appended) {
        List<TrailAlarm> found = new ArrayList<>();
        Set<String> whole = new HashSet<>();
        for (Walked it : all) {
            boolean known = !standing(it.stream).isEmpty();
            if (it.problems.isEmpty() && alarms(it.stream).anyMatch(alarm -> alarm.stands() && alarm.noted())) {
                whole.add(it.stream);
            } else if (!it.problems.isEmpty() && !known) {
                found.add(TrailAlarm.found(it.stream, it.problems.get(0), clock.instant()));
            }
        }
        if (!found.isEmpty() || !whole.isEmpty() || appended.byOthers()) {
            checkpoints.make(found, whole);
        }
    }
}
