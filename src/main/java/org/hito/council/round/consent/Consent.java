package org.hito.council.round.consent;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundWriter;
import org.hito.council.round.SessionLookup;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.platform.community.WorkingDays;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Approval by consent: the chair treats an agenda item as approved unless a member who is present objects in time. Silence
 * is then recorded as a ballot in favour for each present seat, so that counts, minutes and records need no special case.
 * After one objection the ordinary vote continues. If too few members remain for approval, silence records no ballots.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class Consent {

    /** The time to object; Hito's own choice. */
    public static final Duration TIME = Duration.ofMinutes(2);

    private final RoundWriter writer;
    private final RoundProcess process;
    private final CouncilAuditWriter auditLog;
    private final SessionLookup session;
    private final WorkingDays days;

    Consent(
            RoundWriter writer,
            RoundProcess process,
            CouncilAuditWriter auditLog,
            SessionLookup session,
            WorkingDays days) {
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.session = session;
        this.days = days;
    }

    public void propose(Round round, Instant now) {
        Instant until = now.plus(TIME);
        writer.consent(round.id(), until);
        move(round, until);
        auditLog.consentAsked(round, until);
    }

    /** Records an objection, made explicitly or by voting otherwise. */
    public void recordObjection(Round round, RollSeat seat) {
        writer.consent(round.id(), null);
        move(round, days.endOfWorkingDay(round.rule().workingDaysOpen(), round.openedAt()));
        auditLog.consentRefused(round, seat);
    }

    private void move(Round round, Instant deadline) {
        writer.moveDeadline(round.id(), deadline);
        process.deadlineMoved(round.item().id(), deadline);
    }

    /**
     * Records the ballots of the silent members once the time is up. Returns false if consent was not proposed or too few
     * members remain.
     */
    public boolean recordSilentBallots(Round round, Instant now) {
        if (round.consentUntil() == null || round.tallyIfSilentApprove().outcome() != Outcome.APPROVED) {
            return false;
        }
        for (RollSeat seat : round.silentSeats()) {
            Ballot ballot = new Ballot(
                    sitting(round, seat),
                    Vote.APPROVE,
                    null,
                    List.of(),
                    List.of(),
                    List.of(),
                    Way.SILENCE,
                    now,
                    null,
                    null);
            RollSeat agreed = round.replaceSeat(seat.with(ballot));
            writer.put(round, agreed, ballot);
            auditLog.castByConsent(round, agreed, ballot);
        }
        return true;
    }

    private UUID sitting(Round round, RollSeat seat) {
        UUID substitute = seat.substitute();
        return substitute != null && session.isPresent(round.id(), seat.seat(), substitute)
                ? substitute
                : Objects.requireNonNull(seat.holder());
    }
}
