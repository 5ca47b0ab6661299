package org.hito.audit;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Comparison.Row;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.Comparison.Share;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** Detects tampering by comparing the records in the modules' tables with the audit log. */
@Component
public class RecordCheck {

    /** The kinds of record whose entries are read together. More would need more memory. */
    private static final int AT_A_TIME = 12;

    /** Initiatives per batch. The form answers of each take a few hundred kilobytes of memory. */
    private static final int HISTORIES_AT_A_TIME = 400;

    /** The longest stream that is read completely while a page waits. */
    private static final int READ_WHOLE = 2_000;

    private static final UUID FIRST = new UUID(0, 0);
    private static final UUID LAST = new UUID(-1, -1);

    /** @param at when the comparison of all records began */
    public record FullCheck(Instant at, boolean foundDifferences) {}

    private final Comparison.Source comparisonSources;
    private final LoggedRecordReader logged;
    private final RecordAlarms alarms;
    private final Clock clock;
    private final int readWhole;
    private final TransactionTemplate moment;
    private volatile List<Difference> last = List.of();
    private volatile @Nullable FullCheck lastFullCheck;

    @Autowired
    RecordCheck(
            Comparison.Source comparisonSources,
            RecordAlarms alarms,
            JdbcTemplate jdbc,
            JsonMapper json,
            PlatformTransactionManager transactions,
            Clock clock) {
        this(comparisonSources, alarms, jdbc, json, transactions, clock, READ_WHOLE);
    }

    RecordCheck(
            Comparison.Source comparisonSources,
            RecordAlarms alarms,
            JdbcTemplate jdbc,
            JsonMapper json,
            PlatformTransactionManager transactions,
            Clock clock,
            int readWhole) {
        this.clock = clock;
        this.readWhole = readWhole;
        this.comparisonSources = comparisonSources;
        this.alarms = alarms;
        this.logged = new LoggedRecordReader(jdbc, json);
        this.moment = new TransactionTemplate(transactions);
        // one snapshot of the tables and the audit log, so that concurrent commits do not appear as differences
        moment.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        moment.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        moment.setReadOnly(true);
    }

    /** The result of the last comparison. */
    public List<Difference> last() {
        return last;
    }

    /** Empty if this instance has not compared all records since it started. */
    public Optional<FullCheck> lastFullCheck() {
        return Optional.ofNullable(lastFullCheck);
    }

    /** Compares all records, remembers the result and logs its alarms. */
    public List<Difference> compare() {
        Instant began = clock.instant();
        List<Difference> found = alarms.compareAll(null, this::findAll);
        last = found;
        lastFullCheck = new FullCheck(began, !found.isEmpty());
        return found;
    }

    /** Compares all records and writes nothing, for a database on which Hito is not running. */
    public List<Difference> findAll() {
        return Objects.requireNonNull(moment.execute(
                status -> Stream.concat(differences(it -> true).stream(), comparisonSources.check(null).stream())
                        .toList()));
    }

    /** Compares all kinds of records of one initiative. */
    public void compare(UUID initiative) {
        List<Comparison> kinds = kinds(it -> true);
        String history = AuditStream.initiative(initiative).name();
        UUID next = new UUID(initiative.getMostSignificantBits(), initiative.getLeastSignificantBits() + 1);
        Share share = new Share(initiative, next, true);
        List<Difference> found = new ArrayList<>();
        moment.executeWithoutResult(status -> compare(
                kinds, logged.of(kinds, List.of(history)), it -> it.rows().of(share), found));
        Set<String> names = kinds.stream().map(Comparison::name).collect(Collectors.toSet());
        remember(it -> it.stream().equals(history) && names.contains(it.kind()), withoutDuplicates(found));
    }

    /** Compares the records that this page shows, also in an as-of read. Runs one query per kind of record. */
    public List<Difference> on(String page) {
        return on(page, it -> true);
    }

    /** The same for some of the page's comparisons. */
    public List<Difference> on(String page, Predicate<Comparison> wanted) {
        List<Comparison> kinds = kinds(it -> it.rows().areOn(page) && wanted.test(it));
        if (AsOfTime.read() != null) {
            return kinds.isEmpty() ? List.of() : differences(kinds, page);
        }
        if (kinds.isEmpty()) {
            List<Difference> found = comparisonSources.check(page);
            if (!found.isEmpty() || !last.isEmpty()) {
                Set<String> records = comparisonSources.names();
                remember(
                        it -> page.equals(it.path()) && !records.contains(it.kind())
                                || comparisonSources.rechecks(page, it),
                        found);
            }
            return found;
        }
        List<Difference> found = Objects.requireNonNull(moment.execute(status -> differences(kinds, page)));
        Set<String> names = kinds.stream().map(Comparison::name).collect(Collectors.toSet());
        remember(it -> page.equals(it.path()) && names.contains(it.kind()), found);
        return found;
    }

    /**
     * Compares individual records thoroughly, including the content of files. It always uses current data, even in an as-of
     * read, because pages of the past serve today's files.
     *
     * @param histories the streams in which to look for records that were deleted from their table
     */
    public List<Difference> named(Set<AuditStream> histories, Set<String> names, Set<String> ids) {
        List<Comparison> selected = kinds(it -> names.contains(it.name()));
        List<Difference> found = Objects.requireNonNull(moment.execute(
                status -> differences(selected, histories, null, it -> it.named(ids), it -> it.only(ids))));
        remember(it -> names.contains(it.kind()) && it.ids().values().stream().anyMatch(ids::contains), found);
        return found;
    }

    /**
     * Updates the known differences, so that start pages need not wait for the next full comparison.
     *
     * @param compared selects the known differences that were checked again
     */
    private void remember(Predicate<Difference> compared, List<Difference> found) {
        List<Difference> before;
        List<Difference> after;
        synchronized (this) {
            before = last;
            if (before.stream().filter(compared).collect(Collectors.toSet()).equals(new HashSet<>(found))) {
                return;
            }
            after = Stream.concat(before.stream().filter(compared.negate()), found.stream())
                    .toList();
            last = after;
        }
        alarms.update(before, after);
    }

    /**
     * @param besides streams to read even if no row belongs to them
     * @param page the page whose records are compared, or null to read all entries of the streams
     */
    private List<Difference> differences(
            List<Comparison> kinds,
            Set<AuditStream> besides,
            @Nullable String page,
            Function<Rows, List<Row>> some,
            UnaryOperator<RecordPairs> meant) {
        Map<Comparison, List<Row>> rows = new IdentityHashMap<>();
        kinds.forEach(it -> rows.put(it, some.apply(it.rows())));
        Set<String> streams = Stream.concat(
                        besides.stream(),
                        rows.values().stream().flatMap(Collection::stream).map(Row::stream))
                .map(AuditStream::name)
                .collect(Collectors.toSet());
        List<Difference> found = new ArrayList<>();
        if (!streams.isEmpty()) {
            List<RecordPairs> pairs = Optional.ofNullable(page)
                    .flatMap(it -> LoggedRecordReader.idsOn(it, rows))
                    .map(ids -> logged.about(kinds, streams, ids, readWhole))
                    .orElseGet(() -> logged.of(kinds, streams));
            compare(kinds, pairs.stream().map(meant).toList(), it -> rows.getOrDefault(it, List.of()), found);
        }
        return found;
    }

    private List<Difference> differences(List<Comparison> kinds, String page) {
        // an attacker may also hide the record's entry from the search index, so only reading whole streams can clear a
        // known difference
        boolean whole = last.stream().anyMatch(it -> page.equals(it.path()));
        List<Difference> found = differences(kinds, Set.of(), whole ? null : page, it -> it.on(page), it -> it);
        // a record without an entry may be another record whose identifying text was changed, which only a full
        // comparison reveals
        boolean unlogged = found.stream().anyMatch(it -> it.seq() == 0);
        return (unlogged ? differences(kinds) : found)
                .stream().filter(it -> page.equals(it.path())).toList();
    }

    /**
     * Compares some kinds of record with their audit streams, for pages that show many records.
     *
     * @param histories empty for all streams
     */
    public List<Difference> in(Set<AuditStream> histories, Set<String> names) {
        return in(histories, it -> names.contains(it.name()));
    }

    public List<Difference> in(Set<AuditStream> histories, Predicate<Comparison> wanted) {
        List<Comparison> selected = kinds(wanted);
        if (selected.isEmpty()) {
            return List.of();
        }
        return AsOfTime.read() == null
                ? Objects.requireNonNull(moment.execute(status -> differences(selected, histories)))
                : differences(selected, histories);
    }

    private List<Difference> differences(List<Comparison> kinds, Set<AuditStream> histories) {
        if (histories.isEmpty()) {
            return differences(kinds);
        }
        List<Difference> found = new ArrayList<>();
        Set<String> names = histories.stream().map(AuditStream::name).collect(Collectors.toSet());
        compare(kinds, logged.of(kinds, names), it -> it.rows().of(histories), found);
        return found;
    }

    /** Runs in the caller's transaction, which may read as of a past date. */
    public List<Difference> differences(Predicate<Comparison> selected) {
        return differences(kinds(selected));
    }

    private List<Difference> differences(List<Comparison> kinds) {
        return differences(kinds, HISTORIES_AT_A_TIME);
    }

    /** @param most the number of initiative streams per batch */
    List<Difference> differences(Predicate<Comparison> selected, int most) {
        return differences(kinds(selected), most);
    }

    private List<Difference> differences(List<Comparison> kinds, int most) {
        List<Difference> found = new ArrayList<>();
        Map<Share, List<String>> shares = shares(logged.streamNames(), most);
        for (int i = 0; i < kinds.size(); i += AT_A_TIME) {
            List<Comparison> some = kinds.subList(i, Math.min(i + AT_A_TIME, kinds.size()));
            if (shares.isEmpty()) {
                compare(some, logged.of(some, null), it -> it.rows().all(), found);
            }
            shares.forEach((share, histories) ->
                    compare(some, logged.of(some, histories), it -> it.rows().of(share), found));
        }
        return withoutDuplicates(found);
    }

    private static boolean isOfInitiative(String history) {
        return new AuditStream(history).initiative().isPresent();
    }

    /** Splits the streams into batches. Empty if all can be compared at once. */
    private static Map<Share, List<String>> shares(List<String> histories, int most) {
        List<String> initiatives =
                histories.stream().filter(RecordCheck::isOfInitiative).sorted().toList();
        if (initiatives.size() <= most) {
            return Map.of();
        }
        Map<Share, List<String>> shares = new LinkedHashMap<>();
        shares.put(
                new Share(FIRST, LAST, false),
                histories.stream().filter(it -> !isOfInitiative(it)).toList());
        UUID from = FIRST;
        for (int i = 0; i < initiatives.size(); i += most) {
            int end = Math.min(i + most, initiatives.size());
            UUID until = end == initiatives.size()
                    ? LAST
                    : new AuditStream(initiatives.get(end)).initiative().orElseThrow();
            shares.put(new Share(from, until, true), initiatives.subList(i, end));
            from = until;
        }
        return shares;
    }

    /** Removes duplicates: several comparisons that cover parts of one record all report a change to its identifying text. */
    private static List<Difference> withoutDuplicates(List<Difference> found) {
        Set<List<@Nullable Object>> logged = new HashSet<>();
        return found.stream()
                .filter(it -> !it.ids().containsKey(it.field())
                        || logged.add(Arrays.asList(it.kind(), it.ids(), it.field(), it.table(), it.stream())))
                .toList();
    }

    private static void compare(
            List<Comparison> kinds,
            List<RecordPairs> pairs,
            Function<Comparison, List<Row>> rows,
            List<Difference> found) {
        for (int i = 0; i < pairs.size(); i++) {
            rows.apply(kinds.get(i)).forEach(pairs.get(i)::kept);
            pairs.get(i).differences(found::add);
        }
    }

    List<Comparison> kinds(Predicate<Comparison> selected) {
        return comparisonSources.create(it -> !it.repeated() && selected.test(it));
    }
}
