package org.hito.identity;

import java.util.UUID;

/** Published when an account is created, in the same transaction. */
public record PersonAdded(UUID person) {}
