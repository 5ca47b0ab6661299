package org.hito.council.round.recusal;

import java.time.Instant;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.lifecycle.EndRound;
import org.springframework.stereotype.Component;

/** Updates the process after a recusal: removes the seat's voting task, and closes the round if its outcome is now certain. */
@Component
class RecusalFollowUp {

    private final EndRound endRound;
    private final RoundProcess process;

    RecusalFollowUp(EndRound endRound, RoundProcess process) {
        this.endRound = endRound;
        this.process = process;
    }

    void afterRecusal(Round round, RollSeat seat, Instant now) {
        boolean closed = endRound.closeIfSettled(round, now);
        if (!seat.hasCast()) {
            process.seatDone(round.item().id(), seat.seat());
        } else if (closed) {
            process.roundClosed(round.item().id());
        }
    }
}
