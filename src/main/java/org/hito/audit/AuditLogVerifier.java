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

/**
 * Verifies an audit stream by recomputing it from its first entry, and reports the invalid entries. Each problem raises an
 * alarm.
 */
@Component
public class AuditLogVerifier {

    /**
     * @param entries how many were checked
     * @param problems the current problems; empty if the stream is intact
     * @param mended earlier problems that have been resolved
     */
    public record Verdict(String stream, long entries, List<Problem> problems, List<AuditLogAlarm> mended) {
        public boolean whole() {
            return problems.isEmpty();
        }

        /** Groups consecutive problems, so that a missing end of a stream is one line. */
        public List<Run> runs() {
            List<Run> runs = new ArrayList<>();
            for (Problem it : problems) {
                Run last = runs.isEmpty() ? null : runs.getLast();
                if (last != null && last.flaw == it.flaw && last.to + 1 == it.seq) {
                    runs.set(runs.size() - 1, new Run(last.from, it.seq, it.flaw));
                } else {
                    runs.add(new Run(it.seq, it.seq, it.flaw));
                }
            }
            return runs;
        }
    }

    /** Consecutive entries with the same flaw. */
    public record Run(long from, long to, Flaw flaw) {}

    /** A flaw at one entry. Its message is {@code audit.broken.<FLAW>}. */
    @Schema(name = "AuditLogProblem")
    public record Problem(long seq, Flaw flaw) {}

    public enum Flaw {
        NUMBER_MISSING,
        NOT_LINKED,
        HASH_DIFFERS,
        COLUMNS_DIFFER,
        DATA_CHANGED,
        /** A value is missing or was replaced, and no entry records its erasure. */
        VALUE_MISSING,
        END_CUT,
        /** No instance has signed the commit of this entry. */
        NOT_SIGNED,
        /** The entry differs from the one that was noted outside the database. */
        CHECKPOINT_DIFFERS,
        /** Checkpoints that were created are missing. */
        CHECKPOINTS_LOST,
        /** A checkpoint's signature no longer matches its content. */
        CHECKPOINT_CHANGED,
        /** The last checkpoints were signed by another key. */
        KEY_CHANGED,
        /** The entry is intact, but was missing from the search index or wrong in it. */
        NOT_FOUND
    }

    private final JdbcTemplate jdbc;
    private final JsonMapper json;
    private final Checkpoints checkpoints;
    private final Clock clock;

    AuditLogVerifier(JdbcTemplate jdbc, JsonMapper json, Checkpoints checkpoints, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.checkpoints = checkpoints;
        this.clock = clock;
    }

    /** Verifies every stream. The result also covers the checkpoints if they have a problem. */
    public List<Verdict> verifyAll() {
        return checkpoints.now(this::all);
    }

    private List<Verdict> all() {
        SavedStreamHeads savedStreamHeads = checkpoints.pinsReadAnew();
        Set<String> names = new LinkedHashSet<>(jdbc.queryForList(
                "SELECT name FROM audit_stream UNION SELECT DISTINCT stream FROM audit_entry ORDER BY 1",
                String.class));
        names.addAll(savedStreamHeads.streams());
        checkpoints.alarms().forEach(it -> names.add(it.stream()));
        names.remove(AuditLogAlarm.CHECKPOINTS);
        CommitsSinceCheckpoint commitsSinceCheckpoint = checkpoints.appended();
        List<StreamResult> walked = names.stream()
                .map(name -> walk(name, savedStreamHeads, commitsSinceCheckpoint))
                .toList();
        saveAlarms(walked, commitsSinceCheckpoint);
        List<Verdict> verdicts =
                new ArrayList<>(walked.stream().map(this::verdict).toList());
        List<Problem> lost = openProblems(AuditLogAlarm.CHECKPOINTS);
        if (!lost.isEmpty()) {
            verdicts.add(new Verdict(AuditLogAlarm.CHECKPOINTS, 0, lost, List.of()));
        }
        return verdicts;
    }

    public Verdict verify(AuditStream stream) {
        return checkpoints.now(() -> one(stream));
    }

    private Verdict one(AuditStream stream) {
        CommitsSinceCheckpoint commitsSinceCheckpoint = checkpoints.appended();
        StreamResult streamResult = walk(stream.name(), checkpoints.pins(), commitsSinceCheckpoint);
        saveAlarms(List.of(streamResult), commitsSinceCheckpoint);
        return verdict(streamResult);
    }

    /** @param problems the problems found by this verification */
    private record StreamResult(String stream, long entries, List<Problem> problems) {}

    private StreamResult walk(
            String stream, SavedStreamHeads savedStreamHeads, CommitsSinceCheckpoint commitsSinceCheckpoint) {
        StreamVerification walk = new StreamVerification(
                jdbc, json, stream, savedStreamHeads, StreamHead.START, commitsSinceCheckpoint.check());
        List<Problem> problems = walk.problems();
        return new StreamResult(stream, walk.entries(), problems);
    }

    /** Combines the open alarms with the problems just found. */
    private Verdict verdict(StreamResult streamResult) {
        Set<Problem> problems = new LinkedHashSet<>(streamResult.problems);
        problems.addAll(openProblems(streamResult.stream));
        return new Verdict(
                streamResult.stream,
                streamResult.entries,
                List.copyOf(problems),
                alarms(streamResult.stream).filter(it -> !it.stands()).toList());
    }

    private List<Problem> openProblems(String stream) {
        return alarms(stream)
                .filter(AuditLogAlarm::stands)
                .map(AuditLogAlarm::problem)
                .toList();
    }

    private Stream<AuditLogAlarm> alarms(String stream) {
        return checkpoints.alarms().stream().filter(it -> it.stream().equals(stream));
    }

    private void saveAlarms(List<StreamResult> all, CommitsSinceCheckpoint commitsSinceCheckpoint) {
        List<AuditLogAlarm> found = new ArrayList<>();
        Set<String> whole = new HashSet<>();
        for (StreamResult it : all) {
            boolean known = !openProblems(it.stream).isEmpty();
            if (it.problems.isEmpty() && alarms(it.stream).anyMatch(alarm -> alarm.stands() && alarm.noted())) {
                whole.add(it.stream);
            } else if (!it.problems.isEmpty() && !known) {
                found.add(AuditLogAlarm.found(it.stream, it.problems.get(0), clock.instant()));
            }
        }
        if (!found.isEmpty() || !whole.isEmpty() || commitsSinceCheckpoint.hasNewSigners()) {
            checkpoints.make(found, whole);
        }
    }
}
