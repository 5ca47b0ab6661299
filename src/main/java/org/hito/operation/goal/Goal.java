package org.hito.operation.goal;

import java.util.UUID;
import org.hito.audit.record.Audited;

/**
 * A goal of the regional strategy or of a development plan.
 *
 * @param reference the document and section that state it; may be empty
 */
public record Goal(
        @Audited("regionalGoal") UUID id,
        @Audited("goalCode") String code,
        @Audited("goalTitle") String title,
        @Audited("goalSource") GoalSource source,
        @Audited("goalReference") String reference,
        @Audited("goalRetired") boolean retired) {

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
}
