package org.hito.council.condition;

import java.util.UUID;

/**
 * Event: a lapsed condition was met late, waived or extended, so whatever its lapse blocked can continue. Published in the
 * same transaction.
 */
public record LapseResolved(UUID condition, UUID item, String text) {}
