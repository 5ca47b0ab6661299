package org.hito.finance.period;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.CurrentUser;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Keeps track of the receipts and expenses with which a project settles what it owes after it has ended. */
@Component
public class LateEntries implements RecordDeclaration {

    /** Cash in pesos. */
    public record LateMoney(BigDecimal received, BigDecimal spent) {
        public boolean any() {
            return received.signum() != 0 || spent.signum() != 0;
        }
    }

    private static final RecordType<LateEntry> TYPE = RecordType.simple(
                    "late-entry", "finance_late_entry", LateEntry::initiative)
            .readableBy(ReadRule.TEAM)
            .shownWithin("/initiatives/{id}/movements", "initiative")
            .notSearchable("It has no name; its entry is found")
            .events(FinanceAuditEvents.LATE_ENTRY_RECORDED)
            .retainedAs(RetentionClass.MONEY)
            .identifiedBy("lateEntry", LateEntry::id)
            .audited("movement", "entry", it -> it.entry().toString())
            .audited("recordedAt", "at", LateEntry::at)
            .logged("concept", LateEntry::concept)
            .logged("grounds", LateEntry::grounds)
            .recordedBy("person");

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final MessageSource messages;

    LateEntries(JdbcClient jdbc, AuditLog auditLog, CurrentUser currentUser, Clock clock, MessageSource messages) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
        this.messages = messages;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }

    /** Shows the field for the reason whatever the date. It replaces {@link ClosedYearGuard#adjust}. */
    public TaskForms.PreparedForm askForReason(TaskForms.PreparedForm form) {
        String field = ClosedYearGuard.GROUNDS;
        return form.schema().field(field).isEmpty()
                ? form
                : form.withSchema(form.schema()
                        .withLabel(field, text("late-entry.grounds"))
                        .withHelp(field, text("late-entry.grounds.help"))
                        .conditionallyRequiring(field));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void add(UUID initiative, UUID entry, String concept, String grounds) {
        LateEntry it = new LateEntry(
                UUID.randomUUID(), initiative, entry, concept, grounds.strip(), currentUser.person(), clock.instant());
        jdbc.sql("INSERT INTO finance_late_entry (id, initiative, entry, person, at) VALUES (?, ?, ?, ?, ?)")
                .params(it.id(), initiative, entry, it.person(), Timestamp.from(it.at()))
                .update();
        auditLog.record(TYPE.entry(FinanceAuditEvents.LATE_ENTRY_RECORDED, it));
    }

    /** The entries as they are now, after any correction. Those from before the last end of a reopened project are not late any more. */
    public LateMoney of(UUID initiative, UUID project, Instant ended) {
        return jdbc.sql("""
WITH RECURSIVE late (id) AS (
  SELECT entry FROM finance_late_entry WHERE initiative = :initiative AND at >= :ended
  UNION SELECT a.replaced_by FROM late JOIN annulment a ON a.record = late.id AND a.type = 'movement')
SELECT coalesce(sum(amount) FILTER (WHERE kind = 'RECEIVED' AND amount > 0), 0) AS received,
  coalesce(sum(amount) FILTER (WHERE kind = 'SPENT'), 0) + (SELECT coalesce(sum(peso_value), 0) FROM finance_foreign_expense f
    WHERE f.project = :project AND (f.id IN (SELECT id FROM late) OR f.recorded_at < :ended AND f.valued_at > :ended)) AS spent
FROM finance_movement WHERE id = ANY (ARRAY(SELECT id FROM late)) AND project = :project AND cash AND currency = :currency
""")
                .param("initiative", initiative)
                .param("ended", Timestamp.from(ended))
                .param("project", project)
                .param("currency", Spendings.CURRENCY)
                .query(Rows.of(LateMoney.class))
                .single();
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
