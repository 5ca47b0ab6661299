package org.hito.initiative.event;

import java.util.UUID;

/**
 * Published in a transaction when an operating initiative's hold reaches its end date. The module that manages holds then
 * ends it.
 */
public record InitiativeHoldExpired(UUID initiative) {}
