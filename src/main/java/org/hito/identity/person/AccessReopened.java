package org.hito.identity.person;

import java.util.UUID;

/** Published when a closed account is opened again. The links from before it was closed must not work again. */
public record AccessReopened(UUID person) {}
