package org.hito.council.round.matter;

import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.platform.problem.StateConflict;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Withdraws the voting round on a submission that its submitter has recalled, and checks whether voting on it has already
 * begun.
 */
@Component
public class RecalledRounds {

    private final JdbcClient jdbc;
    private final RoundWriter writer;
    private final RoundProcess process;
    private final CouncilAuditWriter auditLog;
    private final Clock clock;
    private final RoundTable rounds;

    RecalledRounds(
            JdbcClient jdbc,
            RoundWriter writer,
            RoundProcess process,
            CouncilAuditWriter auditLog,
            Clock clock,
            RoundTable rounds) {
        this.jdbc = jdbc;
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.clock = clock;
        this.rounds = rounds;
    }

    /**
     * Whether anyone has voted on the item, including by phone, or a session has opened it. Earlier rounds count too.
     *
     * @param sinceLapse whether only the rounds after the last one that lapsed count
     */
    public boolean hasBegun(UUID item, boolean sinceLapse) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM council_round r WHERE r.item = ?
                          AND NOT (? AND EXISTS (SELECT 1 FROM council_round l WHERE l.item = r.item AND l.number >= r.number AND l.status = 'LAPSED'))
                          AND (r.in_session
                          OR EXISTS (SELECT 1 FROM council_ballot b WHERE b.round = r.id)
                          OR EXISTS (SELECT 1 FROM council_phoned_vote p WHERE p.round = r.id AND p.objection IS NULL)))
                        """).params(item, sinceLapse).query(Boolean.class).single();
    }

    /** Withdraws a locked round that is open or adjourned. The work then goes back to the team. */
    public void recall(Round round, Recallable kind, String grounds) {
        boolean adjourned = round.held();
        round.recall(grounds, clock.instant());
        writer.end(round);
        auditLog.recalled(round);
        kind.recalled(round.item(), grounds);
        Optional<String> form = kind.reopenedForm();
        if (form.isPresent()) {
            if (!process.returnToTask(round.item().id(), form.get())) {
                throw new StateConflict("problem.recall-not-possible");
            }
        } else if (adjourned) {
            process.roundResumed(round.item().id());
        } else {
            process.roundClosed(round.item().id());
        }
    }

    /** Returns false, and changes nothing, unless the matter's latest round is adjourned. Fails if a vote has opened meanwhile. */
    public boolean withdrawIfAdjourned(UUID item) {
        Round round = rounds.lockLast(item).orElseThrow();
        if (round.open()) {
            throw new StateConflict("problem.project-in-vote");
        }
        if (!round.held()) {
            return false;
        }
        round.recall(null, clock.instant());
        writer.end(round);
        auditLog.recalled(round);
        return true;
    }
}
