package org.hito.initiative.event;

import java.util.UUID;

/**
 * Published when the council approves an initiative's third creation phase, which designs its organisation. Listeners
 * run in the same transaction.
 */
public record InitiativeFormalised(UUID initiative) {}
