package org.hito.council.session;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.CouncilTrail;
import org.hito.council.round.PhonedVotes;
import org.hito.council.round.PhonedVotes.PhonedVote;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundAct;
import org.hito.council.round.RoundStanding;
import org.hito.council.round.RoundStandings;
import org.hito.council.rule.Vote;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Notices;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A secretary of what the body decides writes down what a member said by phone; the member is told and may object. */
@Component
public class WriteDownVote implements RoundAct {

    static final String TOLD = "council.vote-phoned";

    private final RoundAccess access;
    private final RoundStandings standings;
    private final SessionAccess sessions;
    private final PhonedVotes votes;
    private final CouncilTrail trail;
    private final Notices notices;

    WriteDownVote(
            RoundAccess access,
            RoundStandings standings,
            SessionAccess sessions,
            PhonedVotes votes,
            CouncilTrail trail,
            Notices notices) {
        this.access = access;
        this.standings = standings;
        this.sessions = sessions;
        this.votes = votes;
        this.trail = trail;
        this.notices = notices;
    }

    @Override
    public String name() {
        return "phone";
    }

    /** Whoever votes writes down no vote of others. */
    @Override
    public Permission permission(Round round, RoundStanding reader) {
        boolean asked =
                round.open() && !round.call().inSession() && !reader.now().isAfter(round.deadline());
        return Permission.granted()
                .unless(!asked, () -> new StateMoved("problem.round-closed"))
                .unless(asked && !keeps(round, reader.person()), () -> new NotAllowed("problem.secretary-writes-votes"))
                .unless(round.item().choice() != null, () -> new StateMoved("problem.choice-by-hand"))
                .unless(round.secret(), () -> new StateMoved("problem.secret-vote"))
                .unless(free(round).isEmpty(), () -> new StateMoved("problem.seat-does-not-vote"));
    }

    private boolean keeps(Round round, UUID person) {
        return round.seatFor(person).isEmpty()
                && (access.keeps(round.item(), person)
                        || sessions.canKeep(person, round.item().body()));
    }

    /** Seats that may vote and have not. */
    private static Set<UUID> free(Round round) {
        return round.roll().stream()
                .filter(it -> it.mayVote() && !it.voted())
                .map(RollSeat::seat)
                .collect(Collectors.toSet());
    }

    /** @param vote any but one with conditions, which a member words alone */
    @Transactional
    public void execute(UUID id, UUID seatId, Vote vote, @Nullable String grounds) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        permission(round, reader).require();
        RollSeat seat = round.roll().stream()
                .filter(it -> it.seat().equals(seatId))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.seat-not-found"));
        if (!free(round).contains(seatId)) {
            throw new StateMoved(seat.voted() ? "problem.seat-has-voted" : "problem.seat-does-not-vote");
        }
        UUID holder = Objects.requireNonNull(seat.holder());
        votes.put(id, new PhonedVote(seatId, holder, vote, grounds, reader.person(), reader.now(), null));
        trail.phone(round, seat, TOLD, null);
        notices.putLatest(
                Set.of(Notices.key("owner", holder)),
                TOLD,
                Map.of("title", round.item().title()),
                "/rounds/" + id,
                round.deadline());
    }
}
