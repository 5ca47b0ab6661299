package org.hito.initiative;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.People;
import org.springframework.stereotype.Component;

/** Declares the record type (entity metadata) for initiatives. */
@Component
class InitiativeRecords implements RecordDeclaration {

    private final InitiativeAccess access;
    private final People people;

    InitiativeRecords(InitiativeAccess access, People people) {
        this.access = access;
        this.people = people;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("initiative", "initiative")
                .comparedAs("initiative")
                .liveTable(InitiativeLiveTables.initiatives(people))
                .readableBy(READERS)
                .notSearchable("Finder adds initiatives to the results from InitiativeList")
                .events(
                        SharedAuditEvents.INITIATIVE_DESCRIBED,
                        SharedAuditEvents.INITIATIVE_REGISTERED,
                        SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED)
                .with(initiativeEvents())
                .ownedBy("id")
                .page("/initiatives/{id}")
                .linkedBy("initiative", 190, access::visible)
                .shownOn(PageContent.initiative("/initiatives/{id}/direction", "initiative"))
                .shownOn(PageContent.list("/initiatives", "initiative")));
    }

    private static PublishedEvents initiativeEvents() {
        return PublishedEvents.of("initiative", "/initiatives/{initiative}")
                .on("registered", SharedAuditEvents.INITIATIVE_REGISTERED)
                .on("corrected", SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED);
    }
}
