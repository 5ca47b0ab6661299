package org.hito.initiative.lookup;

import java.util.List;
import java.util.UUID;

/**
 * Lists the councils and posts that were planned for an initiative in phase III but have not been created yet. Implemented
 * by the module that creates them.
 */
public interface MissingBodiesAndPosts {

    /**
     * @param messageKey the sentence that says whether it exists
     * @param found how many of its {@code planned} seats, posts or groups exist
     */
    record PlannedItem(String name, String messageKey, boolean exists, int found, int planned) {}

    List<PlannedItem> planned(UUID initiative);

    /** One message key in {@code i18n} for each missing item. */
    default List<String> missing(UUID initiative) {
        return planned(initiative).stream()
                .filter(it -> !it.exists())
                .map(PlannedItem::messageKey)
                .toList();
    }
}
