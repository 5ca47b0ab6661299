package org.hito.assurance.overview;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.hito.audit.History;
import org.hito.audit.History.EntryRef;
import org.hito.audit.HistoryEntry;
import org.hito.history.AuditLogBrowser;
import org.hito.history.AuditNames;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the audit entries of some kind from all histories, newest first. Only auditors may read them. */
@Component
public class LoggedEvents {

    /** Each condition has a partial index. */
    public enum Selection {
        WAIVED_STEPS("e.event = 'initiative.step-waived'"),
        WAIVERS(
                "e.event IN ('initiative.step-waived', 'council.condition-waived', 'council.condition-waived-by-body')"),
        CHANGES(
                "e.event ~ '[.-](corrected|amended|annulled|changed|moved|renamed|replanned|rescheduled|written-off|removed)$'"),
        IMPORTS("e.event = 'import.confirmed'");

        private final String condition;

        Selection(String condition) {
            this.condition = condition;
        }
    }

    public enum ChangeKind {
        CORRECTION,
        ANNULMENT,
        OTHER
    }

    /**
     * @param history the name of its initiative or council
     * @param username of the person who acted or set the process off; null for a timer and for a vote
     * @param byVote whether a council decided it
     * @param kind only for {@link Selection#CHANGES}
     */
    public record LoggedEvent(
            DescribedEntry described,
            String history,
            @Nullable String person,
            @Nullable String username,
            boolean byVote,
            ChangeKind kind) {

        public HistoryEntry entry() {
            return described.entry();
        }
    }

    /** An entry before its values are loaded. */
    public record Found(
            String stream,
            long seq,
            @Nullable String person,
            @Nullable String username,
            boolean byVote,
            ChangeKind kind) {

        EntryRef ref() {
            return new EntryRef(stream, seq);
        }
    }

    private static final String SELECT = """
        SELECT md5(e.stream || '/' || e.seq)::uuid AS id, e.stream, e.seq, e.at, v.data, i.name AS initiative,
               p.display_name AS person, p.username, by_vote,
               CASE WHEN e.event ~ '(corrected|amended)$' OR v.data LIKE '%"replacedBy":"%' THEN 'CORRECTION'
                    WHEN e.event LIKE '%annulled' THEN 'ANNULMENT' ELSE 'OTHER' END AS kind
        FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq)
        CROSS JOIN LATERAL (SELECT e.event LIKE '%-by-body' AS by_vote) decided
              LEFT JOIN initiative_view i ON 'initiative:' || i.id = e.stream
        LEFT JOIN person_view p ON p.id::text = coalesce(e.actor::text,
            CASE WHEN NOT by_vote THEN audit_readable(v.data) ->> 'causedBy' END)
        WHERE
        """;

    private final JdbcClient jdbc;
    private final AuditLogBrowser browser;
    private final History history;
    private final InitiativeHistory initiativeHistory;
    private final AuditNames names;

    LoggedEvents(
            JdbcClient jdbc,
            AuditLogBrowser browser,
            History history,
            InitiativeHistory initiativeHistory,
            AuditNames names) {
        this.jdbc = jdbc;
        this.browser = browser;
        this.history = history;
        this.initiativeHistory = initiativeHistory;
        this.names = names;
    }

    public SqlSource<Found> of(Selection selection) {
        browser.requireAuditor();
        return SqlSource.of(jdbc, SELECT + selection.condition, Rows.of(Found.class))
                .descending(SortKey.time("at"), SortKey.number("seq"));
    }

    public List<LoggedEvent> load(List<Found> page) {
        Map<EntryRef, HistoryEntry> entries =
                history.at(page.stream().map(Found::ref).toList());
        Map<String, String> labels =
                names.streamLabels(page.stream().map(Found::stream).distinct().toList());
        List<DescribedEntry> described = initiativeHistory.describe(page.stream()
                .map(it -> Objects.requireNonNull(entries.get(it.ref())))
                .toList());
        return IntStream.range(0, page.size())
                .mapToObj(index -> {
                    Found it = page.get(index);
                    return new LoggedEvent(
                            described.get(index),
                            labels.getOrDefault(it.stream, ""),
                            it.person,
                            it.username,
                            it.byVote,
                            it.kind);
                })
                .toList();
    }
}
