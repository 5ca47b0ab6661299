package org.hito.council.decision;

import java.util.Set;
import java.util.UUID;

/**
 * The roles that let the current user plan or record the later review of council decisions, loaded once for a whole
 * list.
 *
 * @param chaired bodies that the user chairs today
 * @param kept initiatives whose secretary the user is
 */
public record DecisionReviewerRoles(Set<UUID> chaired, Set<UUID> kept) {

    boolean mayReview(Decision decision) {
        Decision.About about = decision.initiative();
        return chaired.contains(decision.body()) || (about != null && kept.contains(about.id()));
    }
}
