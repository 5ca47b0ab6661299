package org.hito.identity.provider;

import java.util.UUID;

/** Published in the transaction that links an external account to a person, who can then sign in with it. */
public record AccountLinked(UUID person) {}
