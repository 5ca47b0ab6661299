package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.RequestCache;
import org.hito.platform.list.ConvertedSource;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.SearchExpressions;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Reads the receipts and expenses of initiatives. {@link #readable}, {@link #page}, {@link #totals} and {@link #source}
 * check that the current user may read them; callers of the other finders check this themselves.
 */
@Component
public class LedgerEntries {

    /** The sums of the filtered entries in one currency, of operations or of projects. */
    public record LedgerTotal(
            String currency, boolean ofProjects, BigDecimal received, BigDecimal spent, long entries) {

        public LedgerTotal {
            received = NormalisedNumbers.number(received);
            spent = NormalisedNumbers.number(spent);
        }
    }

    /** An expense in cash and in pesos. */
    public record CashExpense(UUID id, LocalDate day, BigDecimal amount) {
        public CashExpense {
            amount = NormalisedNumbers.number(amount);
        }
    }

    public static final String NOT_FOUND = "problem.not-found";

    private static final Rows<LedgerEntry> ROW = Rows.of(LedgerEntry.class);
    private static final String NEWEST_FIRST = " ORDER BY day DESC, recorded_at DESC, id DESC";
    private static final String WITH_CONTRIBUTOR =
            " LEFT JOIN (SELECT id AS organisation, name FROM organisation_view) o USING (organisation)";
    private static final String FOUND =
            " AND (concat_ws(' ', concept, payee, contract_number, invoice_number, budget_line, o.name) ~ ALL (:words)"
                    + " OR abs(amount) = CAST(:amount AS numeric))";

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final TeamAccess team;

    LedgerEntries(JdbcClient jdbc, InitiativeAccess access, TeamAccess team) {
        this.jdbc = jdbc;
        this.access = access;
        this.team = team;
    }

    /** Also finds an annulled entry. */
    public Optional<LedgerEntry> find(UUID id) {
        return RequestCache.read(
                new One(id),
                () -> select("SELECT * FROM finance_movement_entered WHERE id = ?")
                        .param(id)
                        .query(ROW)
                        .optional());
    }

    /** Like {@link #find}, for the team and auditors. For anybody else the entry does not exist. */
    public LedgerEntry readable(UUID id) {
        return find(id).filter(it -> team.readsConfidential(it.initiative()))
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    private record One(UUID id) {}

    /** The other half of a transfer. */
    public Optional<LedgerEntry> counterpart(LedgerEntry entry) {
        return entry.receipt()
                ? RequestCache.read(
                                new Counterpart(entry.id()),
                                () -> jdbc.sql(
                                                "SELECT CASE WHEN id = :id THEN transfer_receipt ELSE id END FROM contribution_movement"
                                                        + " WHERE transfer_receipt = :id OR (id = :id AND transfer_receipt IS NOT NULL)")
                                        .param("id", entry.id())
                                        .query(UUID.class)
                                        .optional())
                        .flatMap(this::find)
                : Optional.empty();
    }

    private record Counterpart(UUID id) {}

    /** The entries of these contributions and of these projects, newest first. */
    public List<LedgerEntry> of(Collection<UUID> contributions, Collection<UUID> projects) {
        if (contributions.isEmpty() && projects.isEmpty()) {
            return List.of();
        }
        return select("""
                        SELECT * FROM finance_movement WHERE contribution = ANY (?)
                        UNION SELECT * FROM finance_movement WHERE project = ANY (?)
                        """)
                .param(contributions.toArray(UUID[]::new))
                .param(projects.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    /** An initiative's entries in cash and in one currency, newest first. */
    public List<LedgerEntry> cashOf(UUID initiative, String currency) {
        return select("SELECT * FROM finance_movement WHERE initiative = ? AND cash AND currency = ?")
                .params(initiative, currency)
                .query(ROW)
                .list();
    }

    public List<LedgerEntry> all(Collection<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        return select("SELECT * FROM finance_movement_entered WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    /** Those of a period that the current user may read, oldest first and without annulled ones. Auditors sample those of trials too. */
    public List<CashExpense> cashExpenses(LocalDate from, LocalDate to) {
        LedgerFilter filter =
                new LedgerFilter(null, Movement.Kind.SPENT, null, null, null, null, null, from, to, null, null);
        String sql = "SELECT id, day, amount " + fromAnyInitiative(null, filter)
                + " AND cash AND currency = :currency AND amount > 0 ORDER BY day, id";
        return bind(jdbc.sql(sql), null, filter)
                .param("currency", Spendings.CURRENCY)
                .query(Rows.of(CashExpense.class))
                .list();
    }

    /** A project's receipts less its expenses, in pesos and without goods. */
    BigDecimal netCash(UUID project) {
        return NormalisedNumbers.number(jdbc.sql(
                        "SELECT coalesce(sum(CASE kind WHEN 'RECEIVED' THEN amount ELSE -amount END), 0) FROM finance_movement"
                                + " WHERE project = ? AND cash AND currency = ?")
                .params(project, Spendings.CURRENCY)
                .query(BigDecimal.class)
                .single());
    }

    /** The expenses of an initiative that have this invoice number, ignoring case, spaces, punctuation and leading zeros. */
    List<LedgerEntry> withInvoice(UUID initiative, String number) {
        String plain =
                "regexp_replace(regexp_replace(lower(%s), '[^[:alnum:]]', '', 'g'), '(^|[^0-9])0+([0-9])', '\\1\\2', 'g')";
        return select("SELECT * FROM finance_movement WHERE initiative = ? AND %s = %s"
                        .formatted(plain.formatted("invoice_number"), plain.formatted("?")))
                .params(initiative, number)
                .query(ROW)
                .list();
    }

    /**
     * The entries that the current user may read, newest first.
     *
     * @param initiative null for all initiatives
     */
    public PageOf<LedgerEntry> page(@Nullable UUID initiative, LedgerFilter filter, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 3);
        String rows = "SELECT * " + from(initiative, filter)
                + (cursor == null ? "" : " AND (day, recorded_at, id) < (:day, :at, :id)") + NEWEST_FIRST
                + " LIMIT :rows";
        StatementSpec query = bind(select(rows), initiative, filter).param("rows", limit + 1);
        if (cursor != null) {
            query = query.param("day", cursor.day(0))
                    .param("at", Timestamp.from(cursor.instant(1)))
                    .param("id", cursor.id(2));
        }
        return PageOf.cut(query.query(ROW).list(), limit, it -> Cursor.of(it.day(), it.recordedAt(), it.id()));
    }

    /** The same entries for the list page. */
    public ConvertedSource<UUID, LedgerEntry> source(@Nullable UUID initiative, LedgerFilter filter) {
        return SqlSource.ofIds(jdbc, withNames("SELECT * " + from(initiative, filter)))
                .bind(it -> bind(it, initiative, filter))
                .countedBy(() -> totals(initiative, filter).stream()
                        .mapToLong(LedgerTotal::entries)
                        .sum())
                .descending(SortKey.date("day"), SortKey.time("recorded_at"))
                .with(this::inOrder);
    }

    private List<LedgerEntry> inOrder(List<UUID> ids) {
        Map<UUID, LedgerEntry> byId = all(ids).stream().collect(Collectors.toMap(LedgerEntry::id, it -> it));
        return ids.stream().flatMap(id -> Stream.ofNullable(byId.get(id))).toList();
    }

    /** The sums of all pages. */
    public List<LedgerTotal> totals(@Nullable UUID initiative, LedgerFilter filter) {
        String sql = """
                SELECT currency, project IS NOT NULL AS of_projects, count(*) AS entries,
                  coalesce(sum(amount) FILTER (WHERE kind = 'RECEIVED'), 0) AS received,
                  coalesce(sum(amount) FILTER (WHERE kind = 'SPENT'), 0) AS spent
                %s GROUP BY 1, 2 ORDER BY 1, 2
                """.formatted(from(initiative, filter));
        return RequestCache.read(
                new Totals(initiative, filter),
                () -> bind(jdbc.sql(sql), initiative, filter)
                        .query(Rows.of(LedgerTotal.class))
                        .list());
    }

    private record Totals(@Nullable UUID initiative, LedgerFilter filter) {}

    private StatementSpec select(String rows) {
        return jdbc.sql(withNames(rows) + NEWEST_FIRST);
    }

    private static String withNames(String rows) {
        return """
                SELECT m.*, o.name AS contributor, i.name AS initiative_name, p.name AS project_name,
                  (SELECT name FROM finance_action a WHERE a.id = m.action) AS action_name,
                  (SELECT v.amount FROM finance_peso_value v WHERE v.entry = m.id) AS peso_value,
                  CASE WHEN m.kind = 'SPENT' THEN false
                    WHEN m.amount < 0 THEN (SELECT t.transfer_receipt FROM contribution_movement t WHERE t.id = m.id) IS NOT NULL
                    ELSE (SELECT true FROM contribution_movement t WHERE t.transfer_receipt = m.id LIMIT 1) IS NOT NULL END AS transfer
                FROM (%s) m LEFT JOIN organisation_view o ON o.id = m.organisation
                LEFT JOIN initiative_view i ON i.id = m.initiative LEFT JOIN finance_project p ON p.id = m.project
                """.formatted(rows);
    }

    /** Across initiatives, the money of trials is listed and summed apart. */
    private static String from(@Nullable UUID initiative, LedgerFilter filter) {
        boolean across = initiative == null && filter.project() == null && filter.contribution() == null;
        String trials = Boolean.TRUE.equals(filter.trials()) ? " AND NOT " : " AND ";
        return fromAnyInitiative(initiative, filter) + (across ? trials + Exclusion.reported("m.initiative") : "");
    }

    private static String fromAnyInitiative(@Nullable UUID initiative, LedgerFilter filter) {
        boolean searches = StringUtils.hasText(filter.q());
        return "FROM finance_movement_entered m" + (searches ? WITH_CONTRIBUTOR : "") + " WHERE "
                + (filter.listsAnnulled() ? "annulled" : "NOT annulled")
                + (initiative == null
                        ? " AND initiative = ANY (ARRAY(" + InitiativeAccess.ALL_SEEN + "))"
                        : " AND initiative = :initiative AND (SELECT " + InitiativeAccess.READABLE
                                + " FROM initiative_view i WHERE i.id = :initiative)")
                + (filter.year() == null ? "" : " AND extract(year FROM day) = :year")
                + (filter.from() == null ? "" : " AND day >= :firstDay")
                + (filter.to() == null ? "" : " AND day <= :lastDay")
                + (filter.kind() == null ? "" : " AND kind = :kind")
                + (filter.funds() == null ? "" : " AND (project IS NOT NULL) = :ofProjects")
                + (filter.project() == null ? "" : " AND project = :project")
                + (filter.contribution() == null ? "" : " AND contribution = :contribution")
                + (Boolean.TRUE.equals(filter.unassigned()) ? " AND kind = 'SPENT' AND action IS NULL" : "")
                + (searches ? FOUND : "");
    }

    private StatementSpec bind(StatementSpec statement, @Nullable UUID initiative, LedgerFilter filter) {
        return access.bindWithoutSeats(statement)
                .param("initiative", initiative)
                .param("year", filter.year())
                .param("firstDay", filter.from())
                .param("lastDay", filter.to())
                .param("kind", Objects.toString(filter.kind(), null))
                .param("ofProjects", filter.funds() == LedgerFilter.Funds.PROJECTS)
                .param("project", filter.project())
                .param("contribution", filter.contribution())
                .param("amount", filter.searchedAmount())
                .param("words", SearchExpressions.of(Objects.toString(filter.q(), "")));
    }
}
