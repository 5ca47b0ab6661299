package org.hito.annulment.batch;

import java.util.UUID;

/** Involves the council in the annulment of some imports. It is asked about the imports of every kind. */
public interface ImportApproval {

    /** Whether only the council can annul the import. */
    boolean isNeeded(ImportBatch batch);

    /** Returns the council's item. If the council agrees, call {@link ImportAnnulment#annul}. */
    UUID ask(ImportBatch batch, String grounds);

    /** Called before the records are reversed, whether approval was needed or not. It may throw. */
    void beforeAnnulment(ImportBatch batch, String grounds);
}
