package org.hito.firms.anchor;

import static org.hito.audit.record.ReadRule.TEAM;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record types (entity metadata) for anchor firms and the smaller firms that they help to grow. */
@Component
class AnchorRecords implements RecordDeclaration {

    private final AnchorFirms anchors;

    AnchorRecords(AnchorFirms anchors) {
        this.anchors = anchors;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("anchor", "business_anchor")
                .notCompared(
                        "anchor firms and the firms that they pull along",
                        "Their entries name the firms only by the names of that day.")
                .searchable(Searchable.of(
                                "anchor",
                                "business_anchor it JOIN organisation o ON o.id = it.organisation AND it.version = 1",
                                "o.name",
                                "/anchors/{it.id}")
                        .matching(Searchable.ORGANISATION))
                .parts("business_pull")
                .readableBy(TEAM)
                .events(FirmAuditEvents.ANCHOR_CHANGED, FirmAuditEvents.ANCHOR_ENDED, FirmAuditEvents.ANCHOR_NAMED)
                .ownedBy("initiative")
                .referencesOrganisation("organisation", "business_pull.organisation")
                .page("/anchors/{id}")
                .listedOn("/initiatives/{id}/anchors")
                .titledByNameOf("organisation", "organisation")
                .linkedBy("anchor", 140, anchors::versions));
    }
}
