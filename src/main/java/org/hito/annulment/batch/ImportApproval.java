package org.hito.annulment.batch;

import java.util.Set;
import java.util.UUID;

/**
 * Lets a module require a council vote before one of its data imports is annulled (undone). It is called for imports of
 * every kind.
 */
public interface ImportApproval {

    /** Whether only the council can annul the import. */
    boolean isNeeded(ImportBatch batch);

    /** Throws if the council is voting on the annulment already. */
    void requireNothingPending(ImportBatch batch);

    /** Returns the council's item. If the council agrees, call {@link ImportAnnulment#annul}. */
    UUID ask(ImportBatch batch, String grounds);

    /**
     * Called after the records were reversed, whether approval was needed or not.
     *
     * @param keptTypes the types of the records that stay
     */
    void annulled(ImportBatch batch, String grounds, Set<String> keptTypes);
}
