package org.hito.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hito.platform.AsOfTime;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares only the records that a page shows, for kinds of record with many audit entries. It never reports a difference. If it
 * sees one, or one is already known, it passes nothing and {@link RecordCheck} compares all records of those kinds. So an entry
 * that an early release wrote without an id costs time, but raises no false alarm.
 */
@Component
public class PartialRecordCheck {

    /** A comparison with up to this many entries in a stream always reads all of them. */
    static final int SHORT = 500;

    /** The comparisons that a page need not run in full. */
    public static final class Passed {

        public static final Passed NONE = new Passed(List.of());

        private final Set<List<Object>> keys;

        private Passed(List<Comparison> kinds) {
            this.keys = kinds.stream().map(Passed::key).collect(Collectors.toSet());
        }

        public boolean contains(Comparison kind) {
            return keys.contains(key(kind));
        }

        public boolean isEmpty() {
            return keys.isEmpty();
        }

        /** Comparisons are created anew for each check, so they are never equal. */
        private static List<Object> key(Comparison kind) {
            return List.of(kind.name(), kind.events(), kind.ids(), kind.fields());
        }
    }

    /** @param run the form of {@code declared} that pairs these rows with their entries */
    private record Selection(Comparison declared, Comparison run, List<Comparison.Row> rows) {}

    private final RecordCheck records;
    private final LoggedRecordReader logged;

    PartialRecordCheck(RecordCheck records, JdbcTemplate jdbc, JsonMapper json) {
        this.records = records;
        this.logged = new LoggedRecordReader(jdbc, json);
    }

    /** Compares the records that have one of these ids among their own, including deleted ones. */
    public Passed ofRecords(AuditStream stream, Predicate<Comparison> wanted, Set<String> ids) {
        List<Selection> selections = select(stream, wanted, ids, it -> it);
        return matchLog(selections, stream, ids) ? passed(selections) : Passed.NONE;
    }

    /** Compares the visible rows of a list. */
    public Passed ofList(AuditStream stream, Predicate<Comparison> wanted, Set<String> ids) {
        List<Selection> selections = select(stream, wanted, ids, Comparison::perListedRow);
        Set<List<String>> listed = selections.stream()
                .filter(it -> !it.rows.isEmpty())
                .map(PartialRecordCheck::identity)
                .collect(Collectors.toSet());
        List<Selection> visible =
                selections.stream().filter(it -> listed.contains(identity(it))).toList();
        // The page may show a kind that is not in its list in some other way, so such a kind does not pass.
        return matchLog(visible, stream, ids)
                ? passed(selections.stream()
                        .filter(it -> ids.isEmpty() || it.run.listedBy() != null || listed.contains(identity(it)))
                        .toList())
                : Passed.NONE;
    }

    /** The kinds with {@link Comparison#listedBy} count as one, because a forgery can move a row out of one of them. */
    private static List<String> identity(Selection selection) {
        return selection.run.listedBy() == null ? selection.run.ids() : List.of();
    }

    private List<Selection> select(
            AuditStream stream, Predicate<Comparison> wanted, Set<String> ids, UnaryOperator<Comparison> form) {
        Set<String> differing = records.last().stream()
                .filter(it -> it.concerns(stream))
                .map(Difference::kind)
                .collect(Collectors.toSet());
        // The last full check says nothing about an earlier day.
        List<Comparison> kinds = AsOfTime.read() == null
                ? records.kinds(it -> wanted.test(it) && !differing.contains(it.name()))
                : List.of();
        if (kinds.isEmpty()) {
            return List.of();
        }
        List<Selection> selections = new ArrayList<>();
        for (Comparison kind : logged.longerThan(SHORT, kinds, stream)) {
            Comparison run = form.apply(kind);
            run.rows()
                    .withIds(run.ids(), ids)
                    .map(rows -> rows.stream()
                            .filter(it -> it.stream().equals(stream))
                            .toList())
                    .ifPresent(rows -> selections.add(new Selection(kind, run, rows)));
        }
        return selections;
    }

    /** It needs no snapshot: a concurrent commit only causes the full comparison, which has one. */
    private boolean matchLog(List<Selection> selections, AuditStream stream, Set<String> ids) {
        if (selections.isEmpty()) {
            return true;
        }
        List<RecordPairs> pairs =
                logged.mentioning(selections.stream().map(Selection::run).toList(), stream, ids);
        List<Difference> found = new ArrayList<>();
        for (int i = 0; i < pairs.size(); i++) {
            selections.get(i).rows.forEach(pairs.get(i)::kept);
            pairs.get(i).only(ids).differences(found::add);
        }
        return found.isEmpty();
    }

    private static Passed passed(List<Selection> selections) {
        return new Passed(selections.stream().map(Selection::declared).toList());
    }
}
