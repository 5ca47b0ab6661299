package org.hito.workflow.tasklist;

import java.util.UUID;

/**
 * A named filter of the task list.
 *
 * @param query the query string for {@code /inbox} and {@code /api/inbox}
 */
public record SavedView(UUID id, String name, String query) {

    public String path() {
        return query.isEmpty() ? "/inbox" : "/inbox?" + query;
    }
}
