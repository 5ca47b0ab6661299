package org.hito.council.session;

import java.util.UUID;
import org.hito.council.round.PhonedVotes;

/** Event: a secretary recorded a member's vote by phone. */
public record PhoneVoteRecorded(UUID round, UUID item, PhonedVotes.PhonedVote vote) {}
