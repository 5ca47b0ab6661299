package org.hito.council.round;

import java.util.List;
import java.util.UUID;

/** The uncast vote of a seat has passed to people who were not asked when the round opened. */
public record VoteReassigned(UUID round, UUID item, List<UUID> newVoters) {}
