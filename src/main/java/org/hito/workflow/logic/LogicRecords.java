package org.hito.workflow.logic;

import java.util.List;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** The inputs of a table are form answers, so its audit entry has the read rule of those forms. */
@Component
class LogicRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.withoutTable("table-result").events(ReadRule.FORM, "process.table-evaluated"));
    }
}
