package org.hito.dashboard.search;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Narrows a search.
 *
 * @param type the type of the results, or empty for all types
 * @param initiative null for all
 */
public record SearchFilter(String type, @Nullable UUID initiative) {

    boolean includes(String other) {
        return type.isEmpty() || type.equals(other);
    }

    boolean includes(SearchHit hit) {
        return includes(hit.type()) && (initiative == null || initiative.equals(hit.initiative()));
    }
}
