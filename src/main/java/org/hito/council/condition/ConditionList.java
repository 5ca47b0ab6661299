package org.hito.council.condition;

import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.record.SearchScope;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.identity.People;
import org.hito.platform.Ids;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the conditions attached to council approvals that the current user can see, earliest due date first. */
@Component
@LocksInitiative(ConditionTable.INITIATIVE)
public class ConditionList implements SubjectLoader<ConditionContext> {

    private static final String VISIBLE =
            " WHERE " + ItemVisibilitySql.visibleCondition("c.round", "OR c.owner = :person");

    private final JdbcClient jdbc;
    private final ConditionTable table;
    private final ConditionAccess conditionAccess;
    private final People people;
    private final ItemVisibilitySql visibility;
    private final AsOfReader asOfReader;

    ConditionList(
            JdbcClient jdbc,
            ConditionTable table,
            ConditionAccess conditionAccess,
            People people,
            ItemVisibilitySql visibility,
            AsOfReader asOfReader) {
        this.jdbc = jdbc;
        this.table = table;
        this.conditionAccess = conditionAccess;
        this.people = people;
        this.visibility = visibility;
        this.asOfReader = asOfReader;
    }

    /**
     * The list's filter; null means no restriction.
     *
     * @param pending only conditions that still need action
     */
    public record Filter(
            @Nullable UUID initiative, @Nullable UUID body, boolean pending) {}

    public PageOf<TrackedCondition> page(Filter filter, @Nullable String after, int limit) {
        return source(filter).page(after, limit);
    }

    public SqlSource<TrackedCondition> source(Filter filter) {
        String select = ConditionTable.CONDITIONS
                + VISIBLE
                + (filter.initiative() == null ? "" : " AND i.initiative = :initiative")
                + (filter.body() == null ? "" : " AND i.body = :body")
                + (filter.pending() ? " AND " + ConditionTable.ASKED : "");
        return SqlSource.of(jdbc, select, ConditionTable.ROW)
                .bind(visibility::bind)
                .param("initiative", filter.initiative())
                .param("body", filter.body())
                .ascending(SortKey.date("due"));
    }

    /** The conditions of these initiatives that need action by that day and that the current user can see. */
    public List<TrackedCondition> pending(Collection<UUID> initiatives, LocalDate until) {
        return visibility
                .bind(jdbc.sql(ConditionTable.CONDITIONS + VISIBLE + " AND i.initiative = ANY (:initiatives) AND "
                        + ConditionTable.ASKED + " AND c.due <= :until ORDER BY c.due, c.id"))
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("until", until)
                .query(ConditionTable.ROW)
                .list();
    }

    /**
     * The first conditions that need action in each of several periods.
     *
     * @param firsts the first day of each period
     * @param lasts the last day of each period
     * @param most the limit per period
     */
    public List<TrackedCondition> pending(List<LocalDate> firsts, List<LocalDate> lasts, int most) {
        return visibility
                .bind(jdbc.sql("SELECT found.* FROM unnest(:firsts::date[], :lasts::date[]) AS span (first, last)"
                        + " CROSS JOIN LATERAL (" + ConditionTable.CONDITIONS + VISIBLE + " AND " + ConditionTable.ASKED
                        + " AND c.due BETWEEN span.first AND span.last ORDER BY c.due, c.id LIMIT :most) found"))
                .param("firsts", firsts.stream().map(LocalDate::toString).toArray(String[]::new))
                .param("lasts", lasts.stream().map(LocalDate::toString).toArray(String[]::new))
                .param("most", most)
                .query(ConditionTable.ROW)
                .list();
    }

    /** The conditions that these rounds set, earliest due date first. For users who can see the rounds. */
    public List<TrackedCondition> ofRounds(Collection<UUID> rounds) {
        return jdbc.sql(ConditionTable.CONDITIONS + " WHERE c.round = ANY (:rounds) ORDER BY c.due, c.id")
                .param("rounds", rounds.toArray(UUID[]::new))
                .query(ConditionTable.ROW)
                .list();
    }

    /** Returns the condition if the current user can see it. */
    public TrackedCondition visible(UUID id) {
        return asOfReader.readExisting("council_condition", "id", id, () -> requireVisible(existing(id)));
    }

    @Override
    public ConditionContext find(Target target) {
        return context(visible(Ids.of(target.text("id"))));
    }

    @Override
    public ConditionContext lock(Target target) {
        return context(requireVisible(table.lock(Ids.of(target.text("id")))));
    }

    @Override
    public String title(ConditionContext context) {
        return context.condition().text();
    }

    @Override
    public String page(ConditionContext context) {
        return "/conditions/" + context.condition().id();
    }

    private ConditionContext context(TrackedCondition condition) {
        return new ConditionContext(condition, conditionAccess.viewer(List.of(condition)));
    }

    private TrackedCondition existing(UUID id) {
        return table.find(id).orElseThrow(() -> new NotFound("problem.condition-not-found"));
    }

    private TrackedCondition requireVisible(TrackedCondition condition) {
        if (!condition.owner().equals(people.current().id())) {
            conditionAccess.mustSee(condition);
        }
        return condition;
    }

    /** The conditions' texts by id, for users who may know about their tasks. */
    public Map<UUID, String> texts(Collection<UUID> ids) {
        Map<UUID, String> texts = new HashMap<>();
        jdbc.sql("SELECT id, text FROM council_condition WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query(row -> {
                    texts.put(row.getObject(1, UUID.class), row.getString(2));
                });
        return texts;
    }

    /** Loads the condition of a task. Having the task is sufficient permission. */
    public TrackedCondition ofTask(UUID id) {
        return existing(id);
    }

    /** The SQL condition that the user sees the condition {@code it} and is not recused from its item. */
    String searchCondition(SearchScope search) {
        search.bind(visibility::bind);
        return "(:related OR it.owner = :person) AND (SELECT %s AND NOT %s FROM council_item i WHERE i.id = it.item)"
                .formatted(
                        ItemVisibilitySql.visibleCondition("it.round", "OR it.owner = :person"),
                        ItemVisibilitySql.RECUSED);
    }
}
