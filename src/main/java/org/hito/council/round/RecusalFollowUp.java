package org.hito.council.round;

import java.time.Instant;
import org.springframework.stereotype.Component;

/** Updates the process after a recusal: removes the seat's voting task, and closes the round if its outcome is now certain. */
@Component
class RecusalFollowUp {

    private final EndRound endRound;
    private final RoundProcess token;

    RecusalFollowUp(EndRound endRound, RoundProcess token) {
        this.endRound = endRound;
        this.token = token;
    }

    void afterRecusal(Round round, RollSeat seat, Instant now) {
        boolean closed = endRound.closeIfSettled(round, now);
        if (!seat.hasCast()) {
            token.seatDone(round.item().id(), seat.seat());
        } else if (closed) {
            token.roundClosed(round.item().id());
        }
    }
}
