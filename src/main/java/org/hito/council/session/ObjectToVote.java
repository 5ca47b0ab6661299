package org.hito.council.session;

import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.CouncilTrail;
import org.hito.council.round.PhonedVotes;
import org.hito.council.round.PhonedVotes.PhonedVote;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundStanding;
import org.hito.council.round.RoundStandings;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A member says that a vote by phone was written down wrongly: it does not count. An own ballot takes its place in any case. */
@Component
public class ObjectToVote {

    private final RoundAccess access;
    private final RoundStandings standings;
    private final PhonedVotes votes;
    private final CouncilTrail trail;

    ObjectToVote(RoundAccess access, RoundStandings standings, PhonedVotes votes, CouncilTrail trail) {
        this.access = access;
        this.standings = standings;
        this.votes = votes;
        this.trail = trail;
    }

    Permission permission(Round round, RoundStanding reader) {
        return reader.asVoter(round)
                .unless(mine(round, reader.person()).isEmpty(), () -> new StateMoved("problem.no-phoned-vote"));
    }

    @Transactional
    public void execute(UUID id, String objection) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        permission(round, reader).require();
        PhonedVote vote = mine(round, reader.person()).orElseThrow();
        votes.object(id, vote.seat(), objection, reader.now());
        trail.phone(round, round.seatFor(reader.person()).orElseThrow(), "council.vote-phoned-objected", objection);
    }

    private Optional<PhonedVote> mine(Round round, UUID person) {
        return votes.of(round.id()).stream()
                .filter(it -> it.person().equals(person) && it.objection() == null)
                .findFirst();
    }
}
