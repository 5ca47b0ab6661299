package org.hito.publication.network;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.publication.PublicationAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record type for the other communities (regional installations of Hito) whose public pages are linked. */
@Component
class NeighbourRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("neighbour", "publication_neighbour")
                .notCompared(
                        "links to other communities",
                        "They are addresses of public pages elsewhere and decide nothing.")
                .events(PublicationAuditEvents.COMMUNITY_NAMED, PublicationAuditEvents.COMMUNITY_REMOVED)
                .address("/communities/{id}")
                .titledBy("address"));
    }
}
