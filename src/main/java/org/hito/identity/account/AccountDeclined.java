package org.hito.identity.account;

import java.util.UUID;

/** Published when a firm's contact declines an account, in the transaction that closes it. */
public record AccountDeclined(UUID person) {}
