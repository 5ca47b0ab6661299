package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Reads and stores the expenses of projects in pesos. The totals include the {@link PesoValues} of the others. */
@Component
public class Spendings {

    /** The currency of projects' budgets and expenses. */
    public static final String CURRENCY = "COP";

    /** An SQL expression for what the project with the id in this column has spent. */
    public static String totalQuery(String column) {
        return "(SELECT coalesce(sum(amount), 0) FROM finance_project_spent s WHERE s.project = " + column + ")";
    }

    private static final Rows<Spending> ROW = Rows.of(Spending.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;

    Spendings(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Newest first. */
    public PageOf<Spending> page(UUID project, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        List<Spending> rows = jdbc.sql("""
                        SELECT * FROM finance_project_expense WHERE project = :project
                          AND (:at::timestamptz IS NULL OR (recorded_at, id) < (:at::timestamptz, :id::uuid))
                        ORDER BY recorded_at DESC, id DESC LIMIT :rows
                        """)
                .param("project", project)
                .param("at", cursor == null ? null : Timestamp.from(cursor.instant(0)))
                .param("id", cursor == null ? null : cursor.id(1))
                .param("rows", limit + 1)
                .query(ROW)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.recordedAt(), it.id()));
    }

    /** Oldest first. */
    public List<Spending> all(UUID project) {
        return jdbc.sql("SELECT * FROM finance_project_expense WHERE project = ? ORDER BY recorded_at, id")
                .param(project)
                .query(ROW)
                .list();
    }

    public BigDecimal total(UUID project) {
        return jdbc.sql("SELECT coalesce(sum(amount), 0) FROM finance_project_spent WHERE project = ?")
                .param(project)
                .query(BigDecimal.class)
                .single();
    }

    /** By project, up to and including a day. */
    public Map<UUID, BigDecimal> totalsUntil(Collection<UUID> projects, LocalDate day) {
        Map<UUID, BigDecimal> totals = new HashMap<>();
        jdbc.sql(
                        "SELECT project, sum(amount) FROM finance_project_spent WHERE project = ANY (?) AND spent_on <= ? GROUP BY project")
                .param(projects.toArray(UUID[]::new))
                .param(day)
                .query(row -> {
                    totals.put(row.getObject(1, UUID.class), row.getBigDecimal(2));
                });
        return totals;
    }

    public void add(Spending spending) {
        jdbc.sql("""
                        INSERT INTO project_spending
                          (id, project, amount, spent_on, concept, payee, contract_number, invoice_number, budget_line,
                           purpose, contribution, evidence, recorded_by, recorded_at, action)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(Arrays.asList(
                        spending.id(),
                        spending.project(),
                        spending.amount(),
                        spending.spentOn(),
                        spending.concept(),
                        spending.payee(),
                        spending.contractNumber(),
                        spending.invoiceNumber(),
                        spending.budgetLine(),
                        spending.purpose(),
                        spending.contribution(),
                        json.writeValueAsString(spending.evidence()),
                        spending.recordedBy(),
                        Timestamp.from(spending.recordedAt()),
                        spending.action()))
                .update();
    }
}
