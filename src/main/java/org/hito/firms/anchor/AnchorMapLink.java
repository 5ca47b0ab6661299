package org.hito.firms.anchor;

import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.page.ClusterMapLink;
import org.springframework.stereotype.Component;

/** Adds a link to the page of anchor firms to the toolbar of an initiative's cluster map. */
@Component
class AnchorMapLink implements ClusterMapLink {

    private final AnchorFirms anchors;

    AnchorMapLink(AnchorFirms anchors) {
        this.anchors = anchors;
    }

    @Override
    public Optional<Link> of(UUID initiative) {
        return anchors.mayRead(initiative)
                ? Optional.of(new Link("anchor.map.firms", "/initiatives/" + initiative + "/anchors"))
                : Optional.empty();
    }
}
