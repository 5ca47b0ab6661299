package org.hito.platform.past;

import java.util.UUID;

/** Knows the records whose rows were deleted by an annulment. They do not exist today, but their past can be read. */
public interface AnnulledRecords {

    /** Whether a record with this id was annulled, and the current user may read it. */
    boolean isReadable(UUID id);
}
