package org.hito.organisation.correction;

import java.util.List;
import java.util.UUID;

/**
 * Finds and deletes a module's annulled records that still refer to an organisation. They do not prevent annulling the
 * organisation, and are deleted with it.
 */
public interface AnnulledOrganisationReferences {

    /** The ids of those that the current user may remove. */
    List<UUID> of(UUID[] organisations);

    /** Deletes the records that {@link #of} returns, and logs that. */
    void remove(UUID[] organisations, String grounds);
}
