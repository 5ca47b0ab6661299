package org.hito.identity.account;

import java.util.UUID;

/** Published when an account is created, in the same transaction. */
public record PersonAdded(UUID person) {}
