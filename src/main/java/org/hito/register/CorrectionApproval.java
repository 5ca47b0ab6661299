package org.hito.register;

import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/**
 * A hook for record types in which some corrections and annulments need the council's approval. It submits them to the
 * council; once that agrees, {@link RowCorrections#correctApproved} or {@link RowCorrections#annulApproved} applies them.
 */
public interface CorrectionApproval {

    /** Removes the values that need approval from the columns, and asks the council about them. Empty if there are none. */
    Optional<UUID> askToCorrect(StoredRow row, ObjectNode columns, String grounds);

    boolean isNeededToAnnul(StoredRow row);

    /** Throws if the council has yet to decide an earlier change of the record. */
    void requireNothingPending(StoredRow row);

    /** Returns the council's item. */
    UUID askToAnnul(StoredRow row, String grounds);
}
