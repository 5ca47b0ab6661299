package org.hito.initiative.event;

import java.util.UUID;

/** An initiative was entered by mistake and has been annulled. Published in that transaction, after it was closed. */
public record InitiativeAnnulled(UUID initiative) {}
