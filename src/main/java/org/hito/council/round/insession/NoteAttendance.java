package org.hito.council.round.insession;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.council.round.lifecycle.EndRound;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records which council members are present, in person or through a substitute, for a vote at a session. Closes the
 * vote if its outcome is then certain. The caller checks the permission.
 */
@Component
public class NoteAttendance {

    private final RoundTable rounds;
    private final RoundWriter writer;
    private final EndRound endRound;
    private final RoundProcess process;
    private final CouncilAuditWriter auditLog;
    private final Clock clock;

    NoteAttendance(
            RoundTable rounds,
            RoundWriter writer,
            EndRound endRound,
            RoundProcess process,
            CouncilAuditWriter auditLog,
            Clock clock) {
        this.rounds = rounds;
        this.writer = writer;
        this.endRound = endRound;
        this.process = process;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** @param sitting the person now present for each seat; all other seats are absent */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id, Map<UUID, UUID> sitting) {
        Round round = rounds.lock(id);
        Instant now = clock.instant();
        round.recordAttendance(sitting);
        writer.attend(round);
        auditLog.attended(round);
        if (endRound.closeIfSettled(round, now)) {
            process.roundClosed(round.item().id());
        }
    }
}
