package org.hito.creation.revision;

import java.util.Map;
import java.util.UUID;
import org.hito.platform.problem.StateConflict;

/** Thrown if somebody wants to correct an approved strategy. It leads to the page of its revisions. */
public class ReviseInstead extends StateConflict {

    private final UUID initiative;

    public ReviseInstead(UUID initiative) {
        super("problem.correction-revise");
        this.initiative = initiative;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("see", StrategyRevision.listPath(initiative));
    }
}
