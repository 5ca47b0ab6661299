package org.hito.initiative;

import java.util.List;
import java.util.UUID;

/**
 * Lists the councils and posts that were planned for an initiative in phase III but have not been created yet. Implemented
 * by the module that creates them.
 */
public interface MissingBodiesAndPosts {

    /** One message key in {@code i18n} for each missing item. */
    List<String> missing(UUID initiative);
}
