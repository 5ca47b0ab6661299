package org.hito.platform.past;

import java.util.UUID;

/** Identifies records whose rows were deleted by an annulment. They no longer exist, but their earlier versions can be read. */
public interface AnnulledRecords {

    /** Whether a record with this id was annulled, and the current user may read it. */
    boolean isReadable(UUID id);
}
