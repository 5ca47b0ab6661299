package org.hito.initiative.event;

import java.time.Duration;
import java.util.UUID;

/** Published in the transaction that ends a hold. Listeners postpone their open deadlines by its length. */
public record InitiativeResumed(UUID initiative, Duration heldFor) {}
