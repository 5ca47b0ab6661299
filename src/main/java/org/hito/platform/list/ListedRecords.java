package org.hito.platform.list;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a list page offers the correction and annulment of a record type. Without an implementation, lists offer
 * neither.
 */
public interface ListedRecords {

    /**
     * Whether the current user can open {@code /records/<type>/<id>}, and whether {@code /records/<type>/annul} exists.
     *
     * @param initiative null for a list across initiatives
     */
    boolean offers(String type, @Nullable UUID initiative);

    /** Whether the current user may read {@code /initiatives/<initiative>/annulled?type=<type>}. */
    boolean showsAnnulled(String type, UUID initiative);
}
