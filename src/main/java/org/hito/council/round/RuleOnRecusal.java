package org.hito.council.round;

import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The chair rules on a claimed recusal, with reasons; upheld, the seat leaves the bases as if it had been declared. */
@Component
public class RuleOnRecusal implements RoundAct {

    private final RoundAccess access;
    private final RoundWriter writer;
    private final SeatDone seatDone;
    private final CouncilTrail trail;
    private final RoundStandings standings;

    RuleOnRecusal(
            RoundAccess access, RoundWriter writer, SeatDone seatDone, CouncilTrail trail, RoundStandings standings) {
        this.access = access;
        this.writer = writer;
        this.seatDone = seatDone;
        this.trail = trail;
        this.standings = standings;
    }

    private record Claimed(RollSeat seat, RecusalClaim claim) {}

    @Override
    public String name() {
        return "rule";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        return Permission.granted().unless(on(round, reader).isEmpty(), () -> new NotAllowed("problem.not-the-one-who-rules"));
    }

    @Override
    public Set<UUID> on(Round round, RoundStanding reader) {
        return claims(round)
                .filter(it -> ruling(it, round, reader).isGranted())
                .map(it -> it.claim().id())
                .collect(Collectors.toSet());
    }

    private static Permission ruling(Claimed it, Round round, RoundStanding reader) {
        boolean rules = Rulers.on(round, it.seat(), it.claim().claimedBy())
                .filter(reader.person()::equals)
                .isPresent();
        return (rules ? reader.asVoter(round) : Permission.granted())
                .unless(!rules, () -> new NotAllowed("problem.not-the-one-who-rules"))
                .unless(!it.claim().open() || it.seat().recused(), () -> StateMoved.slip("problem.claim-ruled"));
    }

    private static Stream<Claimed> claims(Round round) {
        return round.roll().stream().flatMap(seat -> seat.claims().stream().map(claim -> new Claimed(seat, claim)));
    }

    @Transactional
    public void execute(UUID id, UUID claimId, boolean upheld, String reasons) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        Claimed claimed = claims(round)
                .filter(it -> it.claim().id().equals(claimId))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.claim-not-found"));
        ruling(claimed, round, reader).require();
        RecusalClaim.Ruling ruling = new RecusalClaim.Ruling(upheld, reader.person(), reasons, reader.now());
        RecusalClaim claim = claimed.claim().ruled(ruling);
        RollSeat seat = round.put(claimed.seat().ruled(claim));
        writer.rule(claim, ruling);
        if (upheld) {
            RollSeat.Recusal recusal = new RollSeat.Recusal(RecusalKind.CLAIMED, reasons, reader.now());
            seat = round.put(seat.recused(recusal));
            writer.recuse(round, seat, recusal);
        }
        trail.ruled(round, seat, claim, ruling);
        if (upheld) {
            seatDone.afterRecusal(round, seat, reader.now());
        }
    }
}
