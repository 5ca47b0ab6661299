package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FormOption;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Connects expenses with the actions of approved annual plans. The caller checks who may read them. */
@Component
public class ExpenseActions {

    /** The optional field of the expense forms. */
    public static final String FIELD = "action";

    /** Its key in audit entries. */
    public static final String AUDITED = "paidAction";

    /** The expenses of one action, in pesos. */
    public record ActionTotal(UUID action, BigDecimal amount, int entries) {}

    record Action(UUID id, int year, String name) {}

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    ExpenseActions(JdbcClient jdbc, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    /**
     * Offers the actions from last year's plan on, and leaves the field out if there is none.
     *
     * @param stored the action of the expense that is being corrected, which stays valid
     */
    public TaskForms.PreparedForm offer(TaskForms.PreparedForm form, UUID initiative, @Nullable UUID stored) {
        if (form.schema().field(FIELD).isEmpty()) {
            return form;
        }
        List<FormOption> options = options(initiative, stored);
        return form.withSchema(
                options.isEmpty() ? form.schema().without(FIELD) : form.schema().withChoice(FIELD, options));
    }

    /** The actions that {@link #offer} offers. */
    public List<FormOption> options(UUID initiative, @Nullable UUID stored) {
        return offered(initiative, stored).stream()
                .map(it -> new FormOption(it.id().toString(), it.name() + " · " + it.year()))
                .toList();
    }

    /** Finds an action as a file names it. An action that continues in another year is taken from the year of the expense. */
    public Optional<UUID> find(UUID initiative, String written, LocalDate day) {
        List<Action> found = withName(initiative, written);
        List<Action> best = found.size() == 1
                ? found
                : found.stream().filter(it -> it.year() == day.getYear()).toList();
        return best.size() == 1 ? Optional.of(best.get(0).id()) : Optional.empty();
    }

    /** The same, with an error that says why none was found. */
    public UUID named(UUID initiative, String written, LocalDate day) {
        return find(initiative, written, day)
                .orElseThrow(() -> StateConflict.harmless(
                        withName(initiative, written).isEmpty()
                                ? "problem.expense-action-unknown"
                                : "problem.expense-action-ambiguous",
                        written));
    }

    private List<Action> withName(UUID initiative, String written) {
        String name = NameNormaliser.of(written);
        return offered(initiative, null).stream()
                .filter(it -> NameNormaliser.of(it.name()).equals(name))
                .toList();
    }

    private List<Action> offered(UUID initiative, @Nullable UUID stored) {
        return RequestCache.read(new Offered(initiative, stored), () -> load(initiative, stored));
    }

    private record Offered(UUID initiative, @Nullable UUID stored) {}

    private List<Action> load(UUID initiative, @Nullable UUID stored) {
        return jdbc.sql("""
                        SELECT id, year, name FROM finance_action
                        WHERE initiative = :initiative AND (year >= :year - 1 AND NOT dropped OR id = CAST(:stored AS uuid))
                        ORDER BY abs(year - :year), year, name COLLATE "es-x-icu", id
                        """)
                .param("initiative", initiative)
                .param("year", calendar.today().getYear())
                .param("stored", stored)
                .query(Rows.of(Action.class))
                .list();
    }

    /** By action, up to and including a day. An action without an expense in pesos is left out. */
    public Map<UUID, ActionTotal> totals(UUID initiative, LocalDate day) {
        return RequestCache.read(
                new Totals(initiative, day),
                () ->
                        jdbc
                                .sql("""
                        SELECT action, sum(amount) AS amount, count(*) AS entries FROM finance_movement
                        WHERE initiative = ? AND action IS NOT NULL AND currency = ? AND day <= ? GROUP BY action
                        """)
                                .params(initiative, Spendings.CURRENCY, day)
                                .query(Rows.of(ActionTotal.class))
                                .list()
                                .stream()
                                .collect(Collectors.toMap(ActionTotal::action, it -> it)));
    }

    private record Totals(UUID initiative, LocalDate day) {}

    /**
     * A group of expenses in pesos that bears on one year's plan.
     *
     * @param ownAction null if they name no action, and otherwise whether it is in that year's plan
     * @param inYear whether they are dated in that year
     */
    public record YearPart(
            @Nullable Boolean ownAction, boolean inYear, boolean ofProject, BigDecimal amount, int entries) {}

    /** The year's operating expenses, the expenses that name its actions, and its projects' expenses that name another year's. */
    public List<YearPart> parts(UUID initiative, int year, LocalDate until) {
        return jdbc.sql("""
SELECT * FROM (
  SELECT a.year = :year AS own_action, extract(year FROM m.day) = :year AS in_year, m.project IS NOT NULL AS of_project,
    sum(m.amount) AS amount, count(*) AS entries
  FROM finance_movement m LEFT JOIN finance_action a ON a.id = m.action
  WHERE m.initiative = :initiative AND m.kind = 'SPENT' AND m.currency = :currency AND m.day <= :until GROUP BY 1, 2, 3) part
WHERE own_action OR in_year AND (own_action IS NOT NULL OR NOT of_project)
""")
                .param("initiative", initiative)
                .param("year", year)
                .param("currency", Spendings.CURRENCY)
                .param("until", until)
                .query(Rows.of(YearPart.class))
                .list();
    }

    /** Annulled and reassigned expenses count, because they stay on record with that action. */
    public boolean isNamed(UUID action) {
        return jdbc.sql("""
SELECT EXISTS (SELECT FROM contribution_movement WHERE action = :action) OR EXISTS (SELECT FROM project_spending WHERE action = :action)
  OR EXISTS (SELECT FROM finance_assignment WHERE action = :action)
""").param("action", action).query(Boolean.class).single();
    }
}
