package org.hito.council.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Checks that a member's pending votes follow the rounds: missing until the vote is cast, and gone once the round is over. */
@HitoTest
class PendingVotesTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    RoundList rounds;

    @Autowired
    JdbcClient jdbc;

    @Test
    void pendingVotesAreUpdatedWhenBallotsAreCastAndTheRoundCloses() {
        SubmittedMilestone council = fixture.council(3);
        UUID round = fixture.last(council).id();
        UUID member = council.members().get(1);
        assertThat(missing(round, member)).isTrue();

        fixture.vote(council, 1, Vote.APPROVE);
        assertThat(missing(round, member)).isFalse();
        assertThat(missing(round, council.members().get(0))).isTrue();
        assertThat(rounds.openTo(member, 5)).extracting(Round::id).containsExactly(round);

        fixture.vote(council, 0, Vote.APPROVE);
        assertThat(fixture.last(council).open()).isFalse();
        assertThat(rounds.openTo(member, 5)).isEmpty();
    }

    private boolean missing(UUID round, UUID person) {
        return jdbc.sql("SELECT missing FROM council_vote_asked WHERE round = ? AND person = ?")
                .params(round, person)
                .query(Boolean.class)
                .single();
    }
}
