package org.hito.assurance.analysis;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.History;
import org.hito.audit.History.EntryRef;
import org.hito.history.AuditLogBrowser;
import org.hito.history.EntryChanges;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lists the red flags of all audit streams: entries that an auditor should examine first. A red flag proves nothing by
 * itself.
 */
@Component
public class RedFlags {

    /** The entry and the values of a stored red flag {@code c}. */
    private static final String VALUES =
            "JOIN audit_entry e ON e.stream = c.stream AND e.seq = c.seq " + RedFlagScanner.VALUES;

    /**
     * Reads in list order, so that only one page of entries is evaluated again. Hiding the limit from the planner makes it
     * use the index instead of sorting all rows.
     */
    private static final String ENTRIES = """
            SELECT e.stream, e.seq, e.at, other.seq AS other, other.day,
              to_jsonb(other) ->> 'firm' AS firm, (to_jsonb(other) ->> 'registered')::boolean AS registered, %s
            FROM (SELECT * FROM portfolio_clue c WHERE c.clue = :clue AND c.at >= :from AND c.at < :until%s
              ORDER BY c.at DESC, c.stream, c.seq DESC LIMIT (SELECT 2147483647)) c
            """ + VALUES;

    /** How late a decision was, and what it released. A lapse has neither. */
    private static final String LATENESS = """
            (e.at AT TIME ZONE :zone)::date - CAST(other.day AS date) AS days,
            CASE WHEN jsonb_typeof(d -> 'released') = 'number' THEN CAST(d -> 'released' AS numeric) END AS amount""";

    private static final String OLDER =
            "c.at <= :at AND (c.at < :at OR c.stream > :stream OR c.stream = :stream AND c.seq < :seq)";

    /** The kinds that an annulment or a new date can take back, so that counting them must test them again. */
    private static final Set<RedFlag> CAN_CLEAR = Set.of(RedFlag.NO_RECEIPT, RedFlag.LATE, RedFlag.SPLIT_PROJECT);

    private static final String COUNTS =
            Stream.of(RedFlag.values()).map(RedFlags::countSql).collect(Collectors.joining(" UNION ALL "));

    /** @param to the last day, inclusive */
    public record Filter(RedFlag clue, LocalDate from, LocalDate to, Sort sort) {}

    /** Late decisions can be listed with the most days or the largest amount first. */
    @Schema(name = "ClueSort")
    public enum Sort {
        NEWEST,
        DAYS,
        AMOUNT
    }

    /**
     * @param days after the planned date
     * @param amount the pesos that a gate released, or null for a milestone
     */
    @Schema(name = "ClueDelay")
    public record Delay(int days, @Nullable BigDecimal amount) {}

    /**
     * @param before a related earlier entry, or null
     * @param day the date that the entry is compared with, or null
     * @param firm the firm that is on both sides, or null for other kinds of red flag
     */
    public record FlaggedEntry(
            DescribedEntry entry,
            @Nullable DescribedEntry before,
            @Nullable String day,
            @Nullable Firm firm,
            @Nullable Delay delay,
            List<EntryChanges.ChangedValue> changes) {}

    /**
     * @param name the name in the directory, or as it was entered
     * @param registered whether both names refer to one organisation in the directory; otherwise they are only spelled the
     *     same
     */
    @Schema(name = "ClueFirm")
    public record Firm(String name, boolean registered) {}

    private record Row(
            EntryRef place,
            @Nullable EntryRef before,
            @Nullable String day,
            @Nullable Firm firm,
            @Nullable Delay delay,
            Cursor cursor) {}

    private final AuditLogBrowser auditLogBrowser;
    private final RedFlagScanner scanner;
    private final JdbcClient jdbc;
    private final History history;
    private final InitiativeHistory initiativeHistory;
    private final CommunityCalendar calendar;
    private final EntryChanges changes;

    RedFlags(
            AuditLogBrowser auditLogBrowser,
            RedFlagScanner scanner,
            JdbcClient jdbc,
            History history,
            InitiativeHistory initiativeHistory,
            CommunityCalendar calendar,
            EntryChanges changes) {
        this.auditLogBrowser = auditLogBrowser;
        this.scanner = scanner;
        this.jdbc = jdbc;
        this.history = history;
        this.initiativeHistory = initiativeHistory;
        this.calendar = calendar;
        this.changes = changes;
    }

    /**
     * Scans the entries written since the last scan. These are few, unless some streams were never scanned.
     *
     * @return whether the scan finished in time
     */
    public boolean scanNew(Duration atMost) {
        auditLogBrowser.requireAuditor();
        return scanner.scanNew(atMost);
    }

    /**
     * Counts the red flags found since a day, by kind, without the kinds that have none.
     *
     * @param most counting a kind stops here
     */
    public Map<RedFlag, Integer> counts(LocalDate from, int most) {
        auditLogBrowser.requireAuditor();
        Map<RedFlag, Integer> counts = new EnumMap<>(RedFlag.class);
        jdbc.sql(COUNTS)
                .param("from", Timestamp.from(calendar.startOf(from)))
                .param("zone", calendar.zone().getId())
                .param("most", most)
                .query(row -> {
                    counts.put(RedFlag.valueOf(row.getString(1)), row.getInt(2));
                });
        counts.values().removeIf(it -> it == 0);
        return counts;
    }

    private static String countSql(RedFlag kind) {
        String stored = "SELECT * FROM portfolio_clue c WHERE c.clue = '%s' AND c.at >= :from".formatted(kind);
        String rows = CAN_CLEAR.contains(kind)
                ? "SELECT 1 FROM (" + stored + " OFFSET 0) c " + VALUES + kind.condition
                : stored;
        return "SELECT '%s', count(*) FROM (%s LIMIT (SELECT :most)) found".formatted(kind, rows);
    }

    /** The red flags found so far. Equal ones are newest first. */
    public PageOf<FlaggedEntry> page(Filter filter, @Nullable String after, int limit) {
        auditLogBrowser.requireAuditor();
        boolean ranked = filter.sort != Sort.NEWEST;
        Cursor cursor = Cursor.parse(after, ranked ? 4 : 3);
        String found = ENTRIES.formatted(
                        filter.clue == RedFlag.LATE ? LATENESS : "NULL::integer AS days, NULL::numeric AS amount",
                        cursor == null || ranked ? "" : " AND " + OLDER)
                + filter.clue.condition;
        String ordered = ranked
                ? "SELECT * FROM (SELECT *, coalesce(%s, -1) AS rank FROM (%s) late) c WHERE %s ORDER BY rank DESC,"
                        .formatted(
                                filter.sort,
                                found,
                                cursor == null ? "true" : "rank < :rank OR rank = :rank AND " + OLDER)
                : found + " ORDER BY";
        var sql = jdbc.sql(ordered + " c.at DESC, c.stream, c.seq DESC LIMIT :limit")
                .param("clue", filter.clue.name())
                .param("back", RedFlag.DAYS_BACK)
                .param("zone", calendar.zone().getId())
                .param("from", Timestamp.from(calendar.startOf(filter.from)))
                .param("until", Timestamp.from(calendar.startOf(filter.to.plusDays(1))))
                .param("limit", limit + 1);
        sql = cursor == null
                ? sql
                : sql.param("at", Timestamp.from(cursor.instant(0)))
                        .param("stream", cursor.part(1))
                        .param("seq", cursor.number(2))
                        .param("rank", ranked ? cursor.decimal(3) : null);
        List<Row> rows = sql.query((row, n) -> {
                    String stream = row.getString("stream");
                    long other = row.getLong("other");
                    EntryRef before = row.wasNull() ? null : new EntryRef(stream, other);
                    String firm = row.getString("firm");
                    long seq = row.getLong("seq");
                    Instant at = row.getTimestamp("at").toInstant();
                    Integer days = row.getObject("days", Integer.class);
                    return new Row(
                            new EntryRef(stream, seq),
                            before,
                            row.getString("day"),
                            firm == null ? null : new Firm(firm, row.getBoolean("registered")),
                            days == null ? null : new Delay(days, row.getBigDecimal("amount")),
                            ranked
                                    ? Cursor.of(
                                            at,
                                            stream,
                                            seq,
                                            row.getBigDecimal("rank").toPlainString())
                                    : Cursor.of(at, stream, seq));
                })
                .list();
        return PageOf.cut(rows, limit, Row::cursor).with(this::found);
    }

    private List<FlaggedEntry> found(List<Row> rows) {
        List<EntryRef> places = rows.stream()
                .flatMap(it -> Stream.of(it.place(), it.before()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        Map<EntryRef, DescribedEntry> describedEntries = new HashMap<>();
        initiativeHistory
                .describe(new ArrayList<>(history.at(places).values()))
                .forEach(it -> describedEntries.put(
                        new EntryRef(it.entry().stream(), it.entry().seq()), it));
        var changed = changes.in(rows.stream()
                .map(it ->
                        Objects.requireNonNull(describedEntries.get(it.place())).entry())
                .toList());
        return rows.stream()
                .map(it -> {
                    DescribedEntry flagged = Objects.requireNonNull(describedEntries.get(it.place()));
                    return new FlaggedEntry(
                            flagged,
                            it.before() == null ? null : describedEntries.get(it.before()),
                            it.day(),
                            it.firm(),
                            it.delay(),
                            changed.apply(flagged.entry()));
                })
                .toList();
    }
}
