package org.hito.identity;

import java.util.UUID;

/** The subject of commands on an account. It is not loaded, so that a user without permission cannot learn whether it exists. */
public record PersonId(UUID value) {}
