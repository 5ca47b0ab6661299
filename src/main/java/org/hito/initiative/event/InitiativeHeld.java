package org.hito.initiative.event;

import java.util.UUID;

/** Published in the transaction that puts an initiative on hold. Work pauses until {@link InitiativeResumed}. */
public record InitiativeHeld(UUID initiative) {}
