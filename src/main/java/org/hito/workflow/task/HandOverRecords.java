package org.hito.workflow.task;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the audit entry of a task that was handed over. */
@Component
class HandOverRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.withoutTable("task-hand-over").readableBy(READERS).events(HandOverTask.HANDED_OVER));
    }
}
