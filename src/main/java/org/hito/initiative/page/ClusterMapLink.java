package org.hito.initiative.page;

import java.util.Optional;
import java.util.UUID;

/** A link that another module adds to the toolbar of the cluster map. */
public interface ClusterMapLink {

    /** @param label a message key */
    record Link(String label, String path) {}

    /** Empty if the current user may not open the linked page. */
    Optional<Link> of(UUID initiative);
}
