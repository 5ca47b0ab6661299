package org.hito.initiative.event;

import java.util.UUID;

/**
 * Published in the transaction that corrects the phase of an imported initiative, before its process continues in the right
 * phase. Listeners end automatically started work that does not belong to that phase.
 */
public record InitiativeImportCorrected(UUID initiative) {}
