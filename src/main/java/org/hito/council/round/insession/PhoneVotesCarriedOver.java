package org.hito.council.round.insession;

import java.util.UUID;

/** Event: a resumed written vote has taken over the phone votes of its earlier round. */
public record PhoneVotesCarriedOver(UUID round) {}
