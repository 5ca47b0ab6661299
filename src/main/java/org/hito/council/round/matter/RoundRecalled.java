package org.hito.council.round.matter;

import java.util.UUID;

/** Event: a matter was taken back from its council before a decision. */
public record RoundRecalled(UUID round, UUID item) {}
