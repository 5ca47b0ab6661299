package org.hito.platform.past;

import java.util.UUID;

/**
 * Identifies records that were deleted because they had been entered by mistake (annulled). Their earlier versions can
 * still be read as of a past date.
 */
public interface AnnulledRecords {

    /** Whether a record with this id was annulled, and the current user may read it. */
    boolean isReadable(UUID id);
}
