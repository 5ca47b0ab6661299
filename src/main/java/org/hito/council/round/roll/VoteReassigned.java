package org.hito.council.round.roll;

import java.util.List;
import java.util.UUID;

/**
 * Event: the uncast vote of a council seat has passed to a new holder or substitute, who was not asked to vote when the
 * round opened.
 */
public record VoteReassigned(UUID round, UUID item, List<UUID> newVoters) {}
