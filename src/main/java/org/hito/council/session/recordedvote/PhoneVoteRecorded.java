package org.hito.council.session.recordedvote;

import java.util.UUID;
import org.hito.council.round.recordedvote.PhonedVotes;

/** Event: a secretary recorded a member's vote by phone. */
public record PhoneVoteRecorded(UUID round, UUID item, PhonedVotes.PhonedVote vote) {}
