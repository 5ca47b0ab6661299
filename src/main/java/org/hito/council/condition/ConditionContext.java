package org.hito.council.condition;

/** The subject of commands on a condition: the condition, and the current user's relation to it. */
public record ConditionContext(TrackedCondition condition, ConditionPermissions standing) {}
