package org.hito.annulment.batch;

import java.util.UUID;
import org.hito.annulment.Annullable;
import org.jspecify.annotations.Nullable;

/**
 * A record that an import created or changed.
 *
 * @param type the name of an {@link Annullable} or of an {@link ImportReversal}
 * @param replaced the values that the import replaced, in a format of the type's choice; null if it created the record
 */
public record ImportItem(String type, UUID record, @Nullable String replaced) {

    public static ImportItem created(String type, UUID record) {
        return new ImportItem(type, record, null);
    }
}
