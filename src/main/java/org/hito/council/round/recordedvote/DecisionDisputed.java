package org.hito.council.round.recordedvote;

import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.Dispute;

/** Event: a member disputes a counted vote of a round that has ended. Published with the round's row locked. */
public record DecisionDisputed(UUID round, Item item, Dispute dispute) {}
