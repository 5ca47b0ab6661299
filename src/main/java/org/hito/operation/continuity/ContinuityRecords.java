package org.hito.operation.continuity;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.springframework.stereotype.Component;

/** Declares the backing that lets an initiative continue, and its orderly end. */
@Component
class ContinuityRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("backing", "operation_backing")
                .notCompared(
                        "policies and programmes that back an initiative", "Their entries do not identify the row.")
                .readableBy(READERS)
                .searchable(Searchable.of(
                                "backing", "operation_backing it", "it.name", "/initiatives/{it.initiative}/continuity")
                        .dated("it.ends"))
                .events("operation.backing-added", "operation.backing-prepared", "operation.closed-in-order")
                .processes(READERS, "coming-end")
                .listedOn("/initiatives/{id}/continuity"));
    }
}
