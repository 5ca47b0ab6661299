package org.hito.council.round;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Event: a seat has voted or changed its vote. Published in the voting transaction; it does not reveal the vote.
 *
 * @param replacedPhoneVoters the member whose phone vote no longer counts, if any
 */
public record BallotCast(UUID round, UUID item, @Nullable UUID initiative, UUID seat, List<UUID> replacedPhoneVoters) {}
