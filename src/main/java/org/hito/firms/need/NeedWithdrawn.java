package org.hito.firms.need;

import java.util.UUID;

/**
 * Published before a firm's need is annulled or reassigned to another firm, so that its present firm is no longer asked
 * about it.
 */
public record NeedWithdrawn(UUID need) {}
