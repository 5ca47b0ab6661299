package org.hito.council.decision;

/**
 * The data that a command on a council decision works with: the decision, and the roles that let the current user
 * review it.
 */
public record DecisionContext(Decision decision, DecisionReviewerRoles reviewer) {}
