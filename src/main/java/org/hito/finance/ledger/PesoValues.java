package org.hito.finance.ledger;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.finance.FinanceAuditEvents;
import org.hito.platform.CurrentUser;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores what projects' expenses in other currencies were worth in pesos. A value counts against the releases, and changes no balance. */
@Component
public record PesoValues(
        JdbcClient jdbc,
        Spendings spendings,
        AuditLog auditLog,
        CurrentUser currentUser,
        Clock clock,
        MessageSource messages)
        implements RecordDeclaration {

    /** The field of the expense forms. */
    public static final String FIELD = "pesoValue";

    /** @param pesoValue null for an expense of an earlier release that nobody has valued */
    public record ForeignExpense(
            UUID id,
            UUID project,
            LocalDate day,
            String concept,
            BigDecimal amount,
            String currency,
            @Nullable BigDecimal pesoValue) {}

    record PesoValue(
            UUID id, UUID initiative, UUID entry, String concept, BigDecimal amount, UUID person, Instant at) {}

    private static final RecordType<PesoValue> TYPE = RecordType.simple(
                    "peso-value", "finance_peso_value", PesoValue::initiative)
            .readableBy(ReadRule.TEAM)
            .shownWithin("/initiatives/{id}/movements", "initiative")
            .notSearchable("It has no name; its expense is found")
            .events(FinanceAuditEvents.EXPENSE_VALUED)
            .retainedAs(RetentionClass.MONEY)
            .identifiedBy("expenseValue", PesoValue::id)
            .audited("movement", "entry", it -> it.entry().toString())
            .audited("amount", "amount", PesoValue::amount)
            .audited("recordedAt", "at", PesoValue::at)
            .logged("concept", PesoValue::concept)
            .recordedBy("person");

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }

    /** Also adds the field to a chamber's copy of the form that lacks it. */
    public TaskForms.PreparedForm ask(TaskForms.PreparedForm form, boolean required) {
        String label = messages.getMessage("peso-value.label", null, LocaleContextHolder.getLocale());
        return form.withSchema(form.schema().withAmount(FIELD, label, Spendings.CURRENCY, required));
    }

    /** Newest first. */
    public List<ForeignExpense> ofProject(UUID project) {
        return jdbc.sql(
                        "SELECT * FROM finance_foreign_expense WHERE project = ? ORDER BY day DESC, recorded_at DESC, id")
                .param(project)
                .query(Rows.of(ForeignExpense.class))
                .list();
    }

    public List<UUID> initiativesWithUnvaluedExpenses() {
        return jdbc.sql("SELECT DISTINCT initiative FROM finance_foreign_expense WHERE peso_value IS NULL")
                .query((row, _) -> row.getObject(1, UUID.class))
                .list();
    }

    /** The caller has locked the project. The audit entry says if the project has now spent more than {@code released}. */
    public void add(UUID initiative, UUID project, UUID entry, String concept, BigDecimal amount, BigDecimal released) {
        var it = new PesoValue(
                UUID.randomUUID(), initiative, entry, concept, amount, currentUser.person(), clock.instant());
        jdbc.sql("INSERT INTO finance_peso_value (id, initiative, entry, amount, person, at) VALUES (?, ?, ?, ?, ?, ?)")
                .params(it.id(), initiative, entry, amount, it.person(), Timestamp.from(it.at()))
                .update();
        auditLog.record(TYPE.entry(FinanceAuditEvents.EXPENSE_VALUED, it)
                .with("aboveRelease", spendings.total(project).compareTo(released) > 0));
    }
}
