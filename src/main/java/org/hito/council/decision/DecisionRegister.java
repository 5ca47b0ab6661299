package org.hito.council.decision;

import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.ItemSearchPrefilter;
import org.hito.council.item.ItemSearchPrefilter.Candidates;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.list.ListSource;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Lists and searches council decisions, newest first. It returns only those whose vote the current user may see. */
@Component
public class DecisionRegister {

    /**
     * The text search condition. Documents are searched only if the user may open them, which is checked for hits only. It
     * is a subquery to hide its selectivity from PostgreSQL, which would expect almost no hits for several words and load
     * all decisions before returning the first.
     */
    private static final String WORDS = """
            (SELECT concat_ws(' ', known.text, i.search_text) LIKE ALL (:words) AND (known.text LIKE ALL (:words)
                 OR NOT %2$s)
               FROM (SELECT concat_ws(' ', i.search_title, (SELECT its.search_text FROM initiative_view its WHERE its.id = i.initiative),
                 (SELECT string_agg(%1$s, ' ') FROM council_condition c WHERE c.round = r.id)) AS text OFFSET 0) known)
            """.formatted(SearchPatterns.plainSql("c.text"), ItemVisibilitySql.RECUSED);

    private static final String ROUNDS =
            "SELECT r.id, r.closed_at AS decided_at, r.outcome, i.title, i.initiative AS initiative_id"
                    + " FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.status = 'CLOSED'";
    private static final String SEEN =
            " AND " + ItemVisibilitySql.ANY + " AND " + ItemVisibilitySql.visibleCondition("r.id", "");

    private static final String REVIEW_DUE = " AND w.due <= :today AND newer.outcome IS NULL";

    private final JdbcClient jdbc;
    private final ItemVisibilitySql visibility;
    private final ItemSearchPrefilter itemSearchPrefilter;
    private final CommunityCalendar calendar;
    private final DecisionAuditWriter auditLog;
    private final AsOfReader asOfReader;

    DecisionRegister(
            JdbcClient jdbc,
            ItemVisibilitySql visibility,
            ItemSearchPrefilter itemSearchPrefilter,
            CommunityCalendar calendar,
            DecisionAuditWriter auditLog,
            AsOfReader asOfReader) {
        this.jdbc = jdbc;
        this.visibility = visibility;
        this.itemSearchPrefilter = itemSearchPrefilter;
        this.calendar = calendar;
        this.auditLog = auditLog;
        this.asOfReader = asOfReader;
    }

    public PageOf<Decision> page(DecisionFilter filter, @Nullable String after, int limit) {
        return rounds(filter).page(after, limit).with(this::loadDecisions);
    }

    /** The same decisions for the list page, converted a page at a time. */
    public <T> ListSource<T> source(DecisionFilter filter, Function<List<Decision>, List<T>> conversion) {
        return rounds(filter).with(ids -> conversion.apply(loadDecisions(ids)));
    }

    private SqlSource<UUID> rounds(DecisionFilter filter) {
        Candidates items = itemSearchPrefilter.byFullText(filter.text() == null ? "" : filter.text());
        String select = (filter.review() == null ? ROUNDS : DecisionRows.DECISIONS)
                + SEEN
                + where(filter)
                + (filter.text() == null ? "" : searchCondition(items));
        return SqlSource.of(jdbc, select, (row, n) -> row.getObject("id", UUID.class))
                .descending(SortKey.time("decided_at"))
                .bind(it -> visibility.bind(items.bind(it)))
                .param("body", filter.body())
                .param("initiative", filter.initiative())
                .param(
                        "outcome",
                        filter.outcome() == null ? null : filter.outcome().name())
                .param("from", filter.from() == null ? null : Timestamp.from(calendar.startOf(filter.from())))
                .param(
                        "until",
                        filter.to() == null
                                ? null
                                : Timestamp.from(calendar.startOf(filter.to().plusDays(1))))
                .param("words", filter.text() == null ? null : SearchPatterns.all(filter.text()))
                .param("today", calendar.today());
    }

    /**
     * Loads the decisions of these rounds, in their order. Planning this query takes four times as long as running it, so the ids are hidden
     * in a subquery and PostgreSQL reuses one plan for all users and filters.
     */
    private List<Decision> loadDecisions(List<UUID> seen) {
        Map<UUID, Decision> byId = visibility
                .bind(jdbc.sql(DecisionRows.DECISIONS + " AND r.id = ANY (CAST((SELECT :rounds) AS uuid[]))"))
                .param("rounds", seen.toArray(UUID[]::new))
                .query(DecisionRows.ROW)
                .list()
                .stream()
                .collect(Collectors.toMap(Decision::id, it -> it));
        return seen.stream().flatMap(it -> Stream.ofNullable(byId.get(it))).toList();
    }

    /**
     * Returns the decisions of a period, by initiative id.
     *
     * @param to last day
     * @param most the maximum per initiative; the newest are returned
     */
    public Map<UUID, List<Decision>> ofEach(Collection<UUID> initiatives, LocalDate from, LocalDate to, int most) {
        Map<UUID, List<Decision>> each = new HashMap<>();
        ofReader(
                        " AND i.initiative = ANY (:initiatives) AND r.closed_at >= :from AND r.closed_at < :until ORDER BY r.closed_at DESC, r.id DESC")
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("from", Timestamp.from(calendar.startOf(from)))
                .param("until", Timestamp.from(calendar.startOf(to.plusDays(1))))
                .query(DecisionRows.ROW)
                .list()
                .forEach(it -> each.computeIfAbsent(
                                Objects.requireNonNull(it.initiative()).id(), id -> new ArrayList<>())
                        .add(it));
        each.replaceAll((id, all) -> all.subList(0, Math.min(most, all.size())));
        return each;
    }

    /**
     * The matter is read in a subquery: in a join PostgreSQL would treat the condition as free and evaluate it for all
     * decisions.
     */
    private static String searchCondition(Candidates items) {
        return " AND %s AND (SELECT %s FROM council_item i WHERE i.id = r.item) AND %s"
                .formatted(items.among(), items.mayFit(), WORDS);
    }

    private static String where(DecisionFilter filter) {
        return (filter.body() == null ? "" : " AND i.body = :body")
                + (filter.initiative() == null ? "" : " AND i.initiative = :initiative")
                + (filter.outcome() == null ? "" : " AND r.outcome = :outcome")
                + (filter.from() == null ? "" : " AND r.closed_at >= :from")
                + (filter.to() == null ? "" : " AND r.closed_at < :until")
                + (filter.review() == DecisionFilter.Review.DUE ? REVIEW_DUE : "")
                + (filter.review() == DecisionFilter.Review.PLANNED ? " AND w.due IS NOT NULL" : "");
    }

    /** Returns the decision if the current user may see it. */
    public Decision visible(UUID round) {
        return asOfReader.since(
                () -> jdbc.sql("SELECT closed_at FROM council_round WHERE id = ?")
                        .param(round)
                        .query((row, n) -> row.getTimestamp(1).toInstant())
                        .optional(),
                () -> asOfReader.ifReadableNow(() -> load(round)));
    }

    private Decision load(UUID round) {
        return RequestCache.read(
                        new CacheKey(round),
                        () -> ofReader(" AND r.id = :round")
                                .param("round", round)
                                .query(DecisionRows.ROW)
                                .optional())
                .orElseThrow(() -> new NotFound("problem.decision-not-found"));
    }

    private record CacheKey(UUID round) {}

    /** Returns the decisions of these rounds that the current user may see, in any order. */
    public List<Decision> all(Collection<UUID> rounds) {
        return ofReader(" AND r.id = ANY (:rounds)")
                .param("rounds", rounds.toArray(UUID[]::new))
                .query(DecisionRows.ROW)
                .list();
    }

    /**
     * Returns all rounds decided in a period. The caller must check that the user may see all of them.
     *
     * @param to last day
     */
    public List<UUID> decided(LocalDate from, LocalDate to) {
        return jdbc.sql("SELECT id FROM council_round WHERE status = 'CLOSED' AND closed_at >= ? AND closed_at < ?")
                .params(Timestamp.from(calendar.startOf(from)), Timestamp.from(calendar.startOf(to.plusDays(1))))
                .query(UUID.class)
                .list();
    }

    /** Records in the audit log that the current user exported the decisions matching this filter. */
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void recordExport(String format, Map<String, String> filters) {
        auditLog.exported(format, filters);
    }

    private JdbcClient.StatementSpec ofReader(String rest) {
        return visibility.bind(jdbc.sql(DecisionRows.DECISIONS + SEEN + rest));
    }
}
