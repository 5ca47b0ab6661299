package org.hito.council.round.recusal;

import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RecusalClaim;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundPermissions;
import org.hito.council.round.RoundWriter;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * A council member claims that another member has a conflict of interest in a vote. Anyone who may {@link Recuse} may make
 * such a claim.
 */
@Component
public class ClaimRecusal {

    private final RoundWriter writer;
    private final CouncilAuditWriter auditLog;

    ClaimRecusal(RoundWriter writer, CouncilAuditWriter auditLog) {
        this.writer = writer;
        this.auditLog = auditLog;
    }

    /** The seats about which the current user could make a claim. */
    public Set<UUID> claimableSeats(RoundContext context) {
        Round round = context.round();
        return round.roll().stream()
                .filter(seat ->
                        round.open() && about(seat, round, context.reader()).isGranted())
                .map(RollSeat::seat)
                .collect(Collectors.toSet());
    }

    private static Permission about(RollSeat seat, Round round, RoundPermissions reader) {
        return Permission.granted()
                .unless(reader.person().equals(seat.holder()), () -> new StateConflict("problem.claim-on-own-seat"))
                .unless(!seat.mayVote(), () -> new StateConflict("problem.seat-does-not-vote"))
                .unless(
                        seat.claims().stream().anyMatch(RecusalClaim::open),
                        () -> StateConflict.harmless("problem.claim-pending"))
                .unless(
                        RecusalArbiters.on(new RoundContext(round, reader), seat, reader.person())
                                .isEmpty(),
                        () -> new StateConflict("problem.nobody-can-rule"));
    }

    void add(RoundContext context, UUID seatId, String grounds) {
        Round round = context.round();
        RoundPermissions reader = context.reader();
        RollSeat seat = round.roll().stream()
                .filter(it -> it.seat().equals(seatId))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.seat-not-found"));
        about(seat, round, reader).require();
        RecusalClaim claim = new RecusalClaim(UUID.randomUUID(), reader.person(), grounds, reader.now(), null);
        RollSeat claimed = round.replaceSeat(seat.claimed(claim));
        writer.add(round, claimed, claim);
        auditLog.claimed(round, claimed, claim);
    }
}
