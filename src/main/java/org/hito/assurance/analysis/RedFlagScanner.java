package org.hito.assurance.analysis;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.audit.History.EntryRef;
import org.hito.audit.record.SearchIndexCheck;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Scans the audit log for red flags (entries that auditors should examine) and stores the matches, so that lists need
 * not scan everything. Entries never change and a red flag depends only on earlier ones, so only new entries are
 * scanned. Later changes to the directory of organisations take effect in the next full scan.
 */
@Component
class RedFlagScanner {

    private static final int HISTORIES = 20;

    /** Planning takes longer than executing, and PostgreSQL caches a plan only if no parameter value would give a cheaper one. */
    private static final String NEW = """
            SELECT s.name AS stream, coalesce(l.seq, 0) AS after, s.seq AS until
            FROM audit_stream s LEFT JOIN portfolio_clue_looked l ON l.stream = s.name
            WHERE s.seq > coalesce(l.seq, 0) AND s.name > (SELECT :after) ORDER BY s.name LIMIT %d
            """.formatted(HISTORIES);

    private static final String ALL =
            "SELECT s.name AS stream, 0 AS after, s.seq AS until FROM audit_stream s WHERE s.name > :after ORDER BY s.name LIMIT "
                    + HISTORIES;

    /** The values {@code d} of an entry {@code e}. {@code OFFSET 0} keeps PostgreSQL from parsing the values of all streams, or one value for each of its uses. */
    static final String VALUES = """
            CROSS JOIN LATERAL (
              SELECT stream, seq, data, audit_readable(data) AS d FROM audit_value WHERE stream = e.stream AND seq = e.seq OFFSET 0) v
            """;

    private static final String FOUND = """
            SELECT '%s' AS clue, e.at, e.stream, e.seq
            FROM asked JOIN audit_entry e ON e.stream = asked.stream AND e.seq > asked.after AND e.seq <= asked.until
            """ + VALUES + "%s\n";

    private static final String LOOK = """
            WITH asked AS MATERIALIZED (%s),
            found AS (INSERT INTO portfolio_clue (clue, at, stream, seq) %s ON CONFLICT DO NOTHING)
            INSERT INTO portfolio_clue_looked AS l (stream, seq) SELECT stream, until FROM asked
            ON CONFLICT (stream) DO UPDATE SET seq = greatest(l.seq, excluded.seq) RETURNING stream
            """;

    /**
     * The red flags that no later change can affect, each with the extra condition that ensures this. Others depend on plans
     * and names, which may change.
     */
    private static final Map<RedFlag, String> LASTING = Map.of(
            RedFlag.SAME_PERSON,
            "",
            RedFlag.DATED_BACK,
            "",
            RedFlag.REOPENED,
            "",
            RedFlag.PHONE_VOTES,
            "",
            RedFlag.LATE_OBJECTION,
            "",
            RedFlag.BEYOND_RELEASE,
            "",
            RedFlag.GATE_WARNING,
            "",
            RedFlag.TRIAL_WITH_RECEIPTS,
            "",
            RedFlag.NO_RECEIPT,
            "AND d -> 'documents' = '[]'",
            RedFlag.LATE,
            "AND e.event <> 'initiative.milestone-decided'");

    /**
     * Leaves out the payments to firms that neither vote nor contribute in the stream. It looks each payee up once, whereas
     * {@link RedFlag#SAME_FIRM} reads all earlier ballots and pledges for each payment.
     */
    private static final String ONLY_RELATED_PAYEES = """
            AND (d -> 'payee' IS NULL OR (v.stream, d ->> 'payee') IN (
              WITH paid AS MATERIALIZED (
                SELECT p.stream, array_agg(DISTINCT audit_readable(w.data) ->> 'payee') AS payees,
                  ARRAY(SELECT DISTINCT firm_key(coalesce(audit_readable(x.data) ->> 'institution', audit_readable(x.data) ->> 'name'))
                    FROM audit_entry q JOIN audit_value x USING (stream, seq)
                    WHERE q.stream = p.stream AND q.event IN ('actor.contribution-recorded', 'actor.application-awarded', %s)) AS related
                FROM asked a JOIN audit_entry p ON p.stream = a.stream AND p.seq > a.after AND p.seq <= a.until
                JOIN audit_value w ON w.stream = p.stream AND w.seq = p.seq
                WHERE p.event IN ('project.money-spent', 'actor.contribution-spent') GROUP BY p.stream)
              SELECT paid.stream, payee FROM paid, unnest(payees) payee, firm_named(payee) named WHERE named.keys && related))
            """.formatted(RedFlag.BALLOTS);

    /** Leaves out the expenses of other projects before {@link RedFlag#SPLIT_PROJECT} reads the stream for each. */
    private static final String ONLY_SMALL_PROJECTS = """
            AND d ->> 'project' IN (SELECT audit_readable(w.data) ->> 'project'
              FROM asked a JOIN audit_entry p ON p.stream = a.stream JOIN audit_value w ON w.stream = p.stream AND w.seq = p.seq
              WHERE p.event = 'project.proposed' AND strpos(w.data, '"projectPath"') > 0)
            """;

    private static final String HIDDEN = """
            WITH asked AS MATERIALIZED (SELECT stream, 0 AS after, seq AS until FROM portfolio_clue_looked), found AS (%s)
            SELECT DISTINCT stream, seq FROM found f
            WHERE NOT EXISTS (SELECT 1 FROM portfolio_clue c WHERE c.stream = f.stream AND c.seq = f.seq AND c.clue = f.clue)
            ORDER BY stream, seq LIMIT 100
            """;

    private static final String SCAN_NEW = scanSql(NEW);
    private static final String SCAN_ALL = scanSql(ALL);

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final SearchIndexCheck search;
    private final TransactionTemplate transaction;

    /** Earlier versions may have known fewer red flags, so none is reported as hidden before the first full scan. */
    private volatile boolean complete;

    RedFlagScanner(
            JdbcClient jdbc, CommunityCalendar calendar, SearchIndexCheck search, TransactionTemplate transaction) {
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.search = search;
        this.transaction = transaction;
    }

    /**
     * Scans the entries written since the last scan.
     *
     * @return whether the scan finished in time
     */
    boolean scanNew(Duration atMost) {
        return scan(SCAN_NEW, atMost);
    }

    void scanAll() {
        scanAll(Duration.ofDays(1));
    }

    /** Rescans all entries. Red flags that were deleted from the list are reported before they are restored. */
    void scanAll(Duration atMost) {
        List<EntryRef> hidden = hidden();
        if (!hidden.isEmpty()) {
            transaction.executeWithoutResult(status -> search.logHidden(hidden));
        }
        jdbc.sql(
                        "UPDATE portfolio_clue_looked l SET seq = s.seq FROM audit_stream s WHERE s.name = l.stream AND l.seq > s.seq")
                .update();
        complete |= scan(SCAN_ALL, atMost);
    }

    /** The red flags in scanned entries that are missing from the stored list. */
    List<EntryRef> hidden() {
        return complete
                ? jdbc.sql(HIDDEN.formatted(found(LASTING.keySet(), LASTING)))
                        // one extra day, in case the time zone was different then
                        .param("back", RedFlag.DAYS_BACK + 1)
                        .param("zone", calendar.zone().getId())
                        .query((row, n) -> new EntryRef(row.getString(1), row.getLong(2)))
                        .list()
                : List.of();
    }

    private static String found(Collection<RedFlag> redFlags, Map<RedFlag, String> more) {
        return redFlags.stream()
                .map(it -> FOUND.formatted(it, it.condition + more.getOrDefault(it, "")))
                .collect(Collectors.joining(" UNION ALL "));
    }

    private static String scanSql(String rangeSql) {
        return LOOK.formatted(
                rangeSql,
                found(
                        List.of(RedFlag.values()),
                        Map.of(RedFlag.SAME_FIRM, ONLY_RELATED_PAYEES, RedFlag.SPLIT_PROJECT, ONLY_SMALL_PROJECTS)));
    }

    private boolean scan(String sql, Duration atMost) {
        long begin = System.nanoTime();
        String after = "";
        while (true) {
            List<String> done = jdbc.sql(sql)
                    .param("after", after)
                    .param("back", RedFlag.DAYS_BACK)
                    .param("zone", calendar.zone().getId())
                    .query(String.class)
                    .list();
            if (done.size() < HISTORIES) {
                return true;
            }
            if (System.nanoTime() - begin > atMost.toNanos()) {
                return false;
            }
            after = done.getLast();
        }
    }
}
