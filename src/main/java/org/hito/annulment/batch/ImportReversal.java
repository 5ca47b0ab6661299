package org.hito.annulment.batch;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.Annullable;

/**
 * Undoes the imported records of one type when a data import is annulled. A type needs such a bean if its import
 * overwrites values, if it has no {@link Annullable}, or if its records are too many to annul one by one. All other
 * types use {@link ImportedRecordAnnuller}.
 */
public interface ImportReversal {

    /** A record as the page of an import names it. */
    record Link(String title, String path) {}

    /** Permanent. Its label is {@code record-type.<type>}. */
    String type();

    /**
     * Annuls the created records and restores the replaced values. It skips records that are annulled already.
     *
     * @param items the last imported first
     * @return the records that stay
     */
    Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds);

    /** The message key of a warning that the user reads before annulling an import with such items. */
    default Optional<String> warning() {
        return Optional.empty();
    }

    /** Names a record that stayed, if the current user may see it. A type with an {@link Annullable} need not. */
    default Optional<Link> link(UUID record) {
        return Optional.empty();
    }
}
