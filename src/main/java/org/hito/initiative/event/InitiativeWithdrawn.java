package org.hito.initiative.event;

import java.util.UUID;

/** Published in the transaction in which the director withdraws an initiative. Listeners close its open work. */
public record InitiativeWithdrawn(UUID initiative) {}
