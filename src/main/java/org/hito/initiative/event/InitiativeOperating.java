package org.hito.initiative.event;

import java.util.UUID;

/** Published in the transaction that approves the last milestone, when the initiative starts operating. */
public record InitiativeOperating(UUID initiative) {}
