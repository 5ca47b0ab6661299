package org.hito.organisation.sheet;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares imports of organisations from a spreadsheet. */
@Component
class ImportRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("actor-import", "actor_import")
                .notCompared(
                        "uploaded lists of organisations",
                        "They are temporary. The imported organisations are compared.")
                .events("actor.organisations-imported")
                .address("/actor-imports/{id}")
                .titledBy("file_name"));
    }
}
