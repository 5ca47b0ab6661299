package org.hito.operation.goal;

import java.util.UUID;

/**
 * A goal of the regional strategy or of a development plan.
 *
 * @param reference the document and section that state it; may be empty
 */
public record Goal(UUID id, String code, String title, GoalSource source, String reference, boolean retired) {

    public enum GoalSource {
        REGIONAL_STRATEGY,
        DEVELOPMENT_PLAN
    }

    public String label() {
        return code + " · " + title;
    }

    public String path() {
        return "/goals/" + id;
    }

    Goal withRetired(boolean value) {
        return new Goal(id, code, title, source, reference, value);
    }
}
