package org.hito.initiative;

import java.util.List;
import java.util.UUID;

/**
 * Reports the bodies and posts that phase III designed but that are not founded yet. Implemented by the module that founds
 * them.
 */
public interface UnfoundedStructures {

    /** One message key in {@code i18n} for each missing item. */
    List<String> missing(UUID initiative);
}
