package org.hito.annulment.batch;

import java.util.Set;
import java.util.UUID;

/** Undoes records that have imported parts, such as a project with its money. Each goes together with its parts, or all of them stay. */
public interface CompoundImportReversal extends ImportReversal {

    /** May include records that the import did not bring. */
    Set<UUID> parts(UUID record);

    /** Runs before the parts are reversed, and is rolled back if anything stays. */
    void releaseParts(UUID record);
}
