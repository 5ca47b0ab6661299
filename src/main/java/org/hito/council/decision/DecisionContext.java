package org.hito.council.decision;

/** The subject of commands on a decision: the decision, and the current user's relation to it. */
public record DecisionContext(Decision decision, DecisionReviewerRoles reviewer) {}
