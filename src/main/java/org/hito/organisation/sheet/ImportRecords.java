package org.hito.organisation.sheet;

import java.util.List;
import org.hito.annulment.batch.ImportKind;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.register.Organisations;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares the record type and audit events for imports of organisations from a spreadsheet. */
@Component
class ImportRecords implements RecordDeclaration {

    static final String KIND = "organisations";

    /** Anyone who may change the register may annul an import. Each enrolment and contact also needs its own permission. */
    @Bean
    static ImportKind organisationImports(Organisations organisations) {
        return new ImportKind(
                KIND,
                batch -> organisations.mayRead(),
                batch -> organisations.permission(),
                batch -> "/actors/imports");
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("actor-import", "actor_import")
                .notCompared(
                        "uploaded lists of organisations",
                        "They are temporary. The imported organisations are compared.")
                .events(OrganisationAuditEvents.ORGANISATIONS_IMPORTED)
                .address("/actor-imports/{id}")
                .titledBy("file_name"));
    }
}
