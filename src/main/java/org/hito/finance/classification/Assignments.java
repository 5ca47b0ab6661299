package org.hito.finance.classification;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Stores the assignments of expenses to plan actions. The caller checks the permission, and whether their years are closed. */
@Component
public class Assignments {

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    Assignments(JdbcClient jdbc, AuditLog auditLog, CurrentUser currentUser, Clock clock) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** @param action null for none */
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(LedgerEntry expense, @Nullable UUID action) {
        int number = jdbc.sql("SELECT count(*) + 1 FROM finance_assignment WHERE entry = ?")
                .param(expense.id())
                .query(Integer.class)
                .single();
        Assignment it = new Assignment(
                UUID.randomUUID(),
                expense.initiative(),
                expense.id(),
                number,
                expense.concept(),
                action,
                currentUser.person(),
                clock.instant());
        jdbc.sql(
                        "INSERT INTO finance_assignment (id, initiative, entry, number, action, person, at) VALUES (?, ?, ?, ?, ?, ?, ?)")
                .params(it.id(), it.initiative(), it.entry(), it.number())
                .param(it.action())
                .params(it.person(), Timestamp.from(it.at()))
                .update();
        auditLog.record(AssignmentRecords.TYPE.entry(FinanceAuditEvents.EXPENSE_ASSIGNED, it));
    }
}
