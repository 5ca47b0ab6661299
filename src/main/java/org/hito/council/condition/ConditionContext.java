package org.hito.council.condition;

/**
 * The data that a command on a condition of a council's approval works with: the condition, and the current user's
 * permissions on it.
 */
public record ConditionContext(TrackedCondition condition, ConditionPermissions standing) {}
