package org.hito.finance.classification;

import java.util.List;
import java.util.Objects;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RetentionClass;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.ledger.ExpenseActions;
import org.springframework.stereotype.Component;

/** Declares the record type of assignments. They are compared apart, because an expense's own comparison reads the action with which it was recorded. */
@Component
class AssignmentRecords implements RecordDeclaration {

    static final RecordType<Assignment> TYPE = RecordType.simple(
                    "expense-assignment", "finance_assignment", Assignment::initiative)
            .readableBy(ReadRule.TEAM)
            .shownWithin("/initiatives/{id}/movements", "initiative")
            .notSearchable("It has no name; its expense is found")
            .events(FinanceAuditEvents.EXPENSE_ASSIGNED)
            .retainedAs(RetentionClass.MONEY)
            .identifiedBy("assignment", Assignment::id)
            .audited("movement", "entry", it -> it.entry().toString())
            .audited("number", "number", Assignment::number)
            .audited(ExpenseActions.AUDITED, "action", it -> Objects.toString(it.action(), null))
            .audited("recordedAt", "at", Assignment::at)
            .logged("concept", Assignment::concept)
            .recordedBy("person");

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
