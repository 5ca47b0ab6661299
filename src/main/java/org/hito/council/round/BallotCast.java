package org.hito.council.round;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Event: a seat has voted or changed its vote. Published in the voting transaction; it does not reveal the vote. */
public record BallotCast(UUID round, UUID item, @Nullable UUID initiative, UUID seat) {}
