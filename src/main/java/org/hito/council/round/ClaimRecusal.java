package org.hito.council.round;

import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A member claims that another seat has a conflict of interest; the chair rules on it while the round is open. */
@Component
public class ClaimRecusal implements RoundAct {

    private final RoundAccess access;
    private final RoundWriter writer;
    private final CouncilTrail trail;
    private final RoundStandings standings;

    ClaimRecusal(RoundAccess access, RoundWriter writer, CouncilTrail trail, RoundStandings standings) {
        this.access = access;
        this.writer = writer;
        this.trail = trail;
        this.standings = standings;
    }

    @Override
    public String name() {
        return "claim";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        return asHolder(round, reader)
                .unless(on(round, reader).isEmpty(), () -> new StateMoved("problem.nobody-can-rule"));
    }

    @Override
    public Set<UUID> on(Round round, RoundStanding reader) {
        return asHolder(round, reader).isGranted()
                ? round.roll().stream()
                        .filter(seat -> about(seat, round, reader).isGranted())
                        .map(RollSeat::seat)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private static Permission asHolder(Round round, RoundStanding reader) {
        return reader.asVoter(round)
                .unless(round.seatOf(reader.person()).isEmpty(), () -> new NotAllowed("problem.not-your-seat"));
    }

    private static Permission about(RollSeat seat, Round round, RoundStanding reader) {
        return Permission.granted()
                .unless(reader.person().equals(seat.holder()), () -> new StateMoved("problem.claim-on-own-seat"))
                .unless(!seat.mayVote(), () -> new StateMoved("problem.seat-does-not-vote"))
                .unless(
                        seat.claims().stream().anyMatch(RecusalClaim::open),
                        () -> StateMoved.slip("problem.claim-pending"))
                .unless(
                        Rulers.on(round, seat, reader.person()).isEmpty(),
                        () -> new StateMoved("problem.nobody-can-rule"));
    }

    @Transactional
    public UUID execute(UUID id, UUID seatId, String grounds) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        asHolder(round, reader).require();
        RollSeat seat = round.roll().stream()
                .filter(it -> it.seat().equals(seatId))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.seat-not-found"));
        about(seat, round, reader).require();
        RecusalClaim claim = new RecusalClaim(UUID.randomUUID(), reader.person(), grounds, reader.now(), null);
        RollSeat claimed = round.put(seat.claimed(claim));
        writer.add(round, claimed, claim);
        trail.claimed(round, claimed, claim);
        return claim.id();
    }
}
