package org.hito.identity.account;

import java.util.UUID;

/**
 * The id of the user account that a command acts on. The account is not loaded, so that a user without permission cannot
 * learn whether it exists.
 */
public record PersonId(UUID value) {}
