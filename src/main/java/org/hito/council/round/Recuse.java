package org.hito.council.round;

import java.util.UUID;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The acting person declares a conflict of interest: the seat leaves the bases and the papers are closed to the person. */
@Component
public class Recuse implements RoundAct {

    private final RoundAccess access;
    private final RoundWriter writer;
    private final SeatDone seatDone;
    private final CouncilTrail trail;
    private final RoundStandings standings;

    Recuse(RoundAccess access, RoundWriter writer, SeatDone seatDone, CouncilTrail trail, RoundStandings standings) {
        this.access = access;
        this.writer = writer;
        this.seatDone = seatDone;
        this.trail = trail;
        this.standings = standings;
    }

    @Override
    public String name() {
        return "recusal";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        return reader.asVoter(round)
                .unless(
                        round.seatOf(reader.person()).isEmpty(),
                        () -> new NotAllowed("problem.only-the-holder-recuses"));
    }

    @Transactional
    public void execute(UUID id, @Nullable String grounds) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        permission(round, reader).require();
        RollSeat.Recusal recusal = new RollSeat.Recusal(RecusalKind.DECLARED, grounds, reader.now());
        RollSeat seat = round.put(round.seatOf(reader.person()).orElseThrow().recused(recusal));
        writer.recuse(round, seat, recusal);
        trail.recused(round, seat, recusal);
        seatDone.afterRecusal(round, seat, reader.now());
    }
}
