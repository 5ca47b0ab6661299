package org.hito.workflow.logic;

import java.util.List;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the audit event for the evaluation of a chamber's own decision table. Its inputs are form answers, so only users
 * who may read those forms may read it.
 */
@Component
class LogicRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("table-result")
                .events(ReadRule.FORM, WorkflowAuditEvents.PROCESS_TABLE_EVALUATED));
    }
}
