package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FormOption;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NameNormaliser;
import org.hito.platform.RequestCache;
import org.hito.platform.Rows;
import org.hito.platform.StateConflict;
import org.hito.workflow.task.TaskForms;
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
        List<FormOption> options = offered(initiative, stored).stream()
                .map(it -> new FormOption(it.id().toString(), it.name() + " · " + it.year()))
                .toList();
        return form.offering(
                options.isEmpty() ? form.schema().without(FIELD) : form.schema().withChoice(FIELD, options));
    }

    /** Finds an action as a file names it. An action that continues in another year is taken from the year of the expense. */
    public UUID named(UUID initiative, String written, LocalDate day) {
        String name = NameNormaliser.of(written);
        List<Action> found = offered(initiative, null).stream()
                .filter(it -> NameNormaliser.of(it.name()).equals(name))
                .toList();
        List<Action> best = found.size() == 1
                ? found
                : found.stream().filter(it -> it.year() == day.getYear()).toList();
        if (best.size() != 1) {
            throw StateConflict.harmless(
                    found.isEmpty() ? "problem.expense-action-unknown" : "problem.expense-action-ambiguous", written);
        }
        return best.get(0).id();
    }

    private List<Action> offered(UUID initiative, @Nullable UUID stored) {
        return RequestCache.read(new Offered(initiative, stored), () -> load(initiative, stored));
    }

    private record Offered(UUID initiative, @Nullable UUID stored) {}

    private List<Action> load(UUID initiative, @Nullable UUID stored) {
        return jdbc.sql(
                        """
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
        return RequestCache.read(new Totals(initiative, day), () -> jdbc
                .sql(
                        """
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

    /** Annulled expenses count, because they stay on record with their action. */
    public boolean isNamed(UUID action) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM finance_movement_entered WHERE action = ?)")
                .param(action)
                .query(Boolean.class)
                .single();
    }
}
