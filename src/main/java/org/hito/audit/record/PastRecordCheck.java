package org.hito.audit.record;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Difference;
import org.hito.audit.RecordAlarms;
import org.hito.audit.RecordCheck;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Detects tampering with past versions of table rows, by comparing them with the audit log as of the end of each past
 * day. It first checks the days whose history was written since their last check. It then checks the days that have
 * entries, from the latest backwards for as long as its time allows, and starts over when all are done.
 */
@Component
public class PastRecordCheck {

    /** An entry and its row are timed by different clocks, so a difference that exists only around midnight is ignored. */
    private static final Duration BETWEEN_CLOCKS = Duration.ofMinutes(5);

    private final RecordCheck records;
    private final AsOfReader asOfReader;
    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final RecordAlarms alarms;
    private final NavigableMap<LocalDate, List<Difference>> found = new ConcurrentSkipListMap<>();
    private final Map<LocalDate, Long> looked = new HashMap<>();
    private @Nullable LocalDate reached;
    private LocalDate lookedAgain = LocalDate.MIN;

    PastRecordCheck(
            RecordCheck records,
            AsOfReader asOfReader,
            JdbcClient jdbc,
            CommunityCalendar calendar,
            RecordAlarms alarms) {
        this.records = records;
        this.asOfReader = asOfReader;
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.alarms = alarms;
    }

    /** The differences found for that day by its last check. */
    public List<Difference> on(LocalDate day) {
        return found.getOrDefault(day, List.of());
    }

    /**
     * All differences found, each on the last day on which it occurs, with a link to the page as of that day. Those that
     * also exist today are omitted.
     */
    public List<Difference> last() {
        Set<Difference> reported = new HashSet<>(records.last());
        return found.descendingMap().entrySet().stream()
                .flatMap(day -> day.getValue().stream().filter(reported::add).map(it -> asOf(it, day.getKey())))
                .toList();
    }

    /** @param written the id of the last transaction that wrote history for the end of that day */
    private record Written(LocalDate day, long written) {}

    /** Rechecks the days with known differences for at most half of the time, then checks as many other days as fit. */
    public void check(Duration time) {
        check(time, Duration.ZERO);
    }

    /** @param perDay how long one day is expected to take. If none fits, only changed days are checked */
    public synchronized void check(Duration time, Duration perDay) {
        long end = System.nanoTime() + time.toNanos();
        recheck(end - time.dividedBy(2).toNanos());
        Set<LocalDate> seen = new HashSet<>();
        for (LocalDate day : writtenSince()) {
            if (seen.add(day)) {
                check(day);
            }
            if (System.nanoTime() > end) {
                break;
            }
        }
        if (perDay.compareTo(time) > 0) {
            return;
        }
        LocalDate first = null;
        do {
            LocalDate next = before(reached).or(() -> before(null)).orElse(null);
            reached = next;
            if (next == null || next.equals(first)) {
                return;
            }
            first = first == null ? next : first;
            if (seen.add(next)) {
                check(next);
            }
        } while (System.nanoTime() < end);
    }

    /**
     * One changed value may differ on every day of several years. So the days are rechecked in rotation, and only in the
     * affected streams, starting with days that show a difference no other day shows. If a value was restored, all its days
     * are rechecked at once.
     */
    private void recheck(long end) {
        Set<Difference> gone = new HashSet<>();
        boolean late = false;
        for (LocalDate day : inTurn()) {
            List<Difference> before = on(day);
            if (late && Collections.disjoint(gone, before)) {
                continue;
            }
            lookedAgain = day;
            Set<Difference> now = new HashSet<>(inHistoriesOf(before, day));
            if (now.containsAll(before)) {
                late = System.nanoTime() > end;
                continue;
            }
            List<Difference> persisting = before.stream().filter(now::contains).toList();
            before.stream().filter(it -> !now.contains(it)).forEach(gone::add);
            if (now.isEmpty()) {
                remember(day, List.of());
            } else if (System.nanoTime() < end) {
                check(day);
            } else {
                remember(day, persisting);
            }
        }
    }

    private List<LocalDate> inTurn() {
        List<LocalDate> days = new ArrayList<>(found.tailMap(lookedAgain, false).keySet());
        days.addAll(found.headMap(lookedAgain, true).keySet());
        Set<Difference> reported = new HashSet<>();
        List<LocalDate> first =
                days.stream().filter(it -> reported.addAll(on(it))).toList();
        Set<LocalDate> all = new LinkedHashSet<>(first);
        all.addAll(days);
        return List.copyOf(all);
    }

    private List<Difference> inHistoriesOf(List<Difference> before, LocalDate day) {
        Set<AuditStream> histories =
                before.stream().map(it -> new AuditStream(it.stream())).collect(Collectors.toSet());
        Set<String> kinds = before.stream().map(Difference::kind).collect(Collectors.toSet());
        return differencesAsOf(calendar.endOf(day), () -> records.in(histories, kinds));
    }

    /** Checks one day. */
    public synchronized void check(LocalDate day) {
        looked.put(
                day,
                jdbc.sql("SELECT txid_snapshot_xmin(txid_current_snapshot())")
                        .query(Long.class)
                        .single());
        Instant end = calendar.endOf(day);
        List<Difference> differences = differencesAsOf(end);
        if (!differences.isEmpty()) {
            Collection<Difference> later = new HashSet<>(differencesAsOf(end.plus(BETWEEN_CLOCKS)));
            differences = differences.stream().filter(later::contains).toList();
        }
        remember(day, differences);
    }

    /** A difference that also exists today already has an alarm. */
    private void remember(LocalDate day, List<Difference> differences) {
        if (differences.isEmpty()) {
            found.remove(day);
        } else {
            found.put(day, differences);
        }
        Set<Difference> today = new HashSet<>(records.last());
        alarms.compareAll(
                day,
                () -> differences.stream().filter(it -> !today.contains(it)).toList());
    }

    /** Compares everything except files: their rows never change, and they are hashed on every download. */
    private List<Difference> differencesAsOf(Instant moment) {
        return differencesAsOf(
                moment, () -> records.differences(it -> !it.fields().contains(Comparison.EVIDENCE)));
    }

    private List<Difference> differencesAsOf(Instant moment, Supplier<List<Difference>> compared) {
        AtomicReference<List<Difference>> reported = new AtomicReference<>(List.of());
        asOfReader.read(moment, () -> reported.set(compared.get()));
        return Objects.requireNonNull(reported.get());
    }

    /**
     * The days whose history was written since their last check, most recently written first, because tampering with old
     * history is a recent write.
     */
    private List<LocalDate> writtenSince() {
        LocalDate today = calendar.today();
        Instant begin = asOfReader.historyStart();
        return jdbc
                .sql("SELECT day, written FROM past_written(?) ORDER BY written DESC, day DESC")
                .param(calendar.zone().getId())
                .query((row, n) -> new Written(row.getObject(1, LocalDate.class), row.getLong(2)))
                .list()
                .stream()
                .filter(it -> it.written >= looked.getOrDefault(it.day, 0L))
                .map(Written::day)
                .filter(it -> it.isBefore(today) && calendar.endOf(it).isAfter(begin))
                .toList();
    }

    /** The last day with entries before that one, or before today. */
    private Optional<LocalDate> before(@Nullable LocalDate day) {
        Instant start = calendar.startOf(day == null ? calendar.today() : day);
        return jdbc.sql("SELECT at FROM audit_entry WHERE at < ? AND at >= ? ORDER BY at DESC LIMIT 1")
                .param(java.sql.Timestamp.from(start))
                .param(java.sql.Timestamp.from(asOfReader.historyStart()))
                .query((row, n) -> calendar.dayOf(row.getTimestamp(1).toInstant()))
                .optional();
    }

    private static Difference asOf(Difference it, LocalDate day) {
        return new Difference(
                it.kind(),
                it.ids(),
                it.field(),
                it.trail(),
                it.table(),
                it.stream(),
                it.seq(),
                it.path() == null ? null : it.path() + "?at=" + day);
    }
}
