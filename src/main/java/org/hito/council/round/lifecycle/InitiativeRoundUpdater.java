package org.hito.council.round.lifecycle;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.ItemKind;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.platform.community.WorkingDays;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Withdraws an initiative's open rounds when it closes, and extends their deadlines when it resumes after a hold. */
@Component
public class InitiativeRoundUpdater {

    private final RoundTable rounds;
    private final RoundWriter writer;
    private final RoundProcess process;
    private final WorkingDays days;
    private final CouncilAuditWriter auditLog;
    private final Clock clock;

    InitiativeRoundUpdater(
            RoundTable rounds,
            RoundWriter writer,
            RoundProcess process,
            WorkingDays days,
            CouncilAuditWriter auditLog,
            Clock clock) {
        this.rounds = rounds;
        this.writer = writer;
        this.process = process;
        this.days = days;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Locks and returns the open rounds. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<Round> lockOpen(UUID initiative) {
        return locked(initiative);
    }

    /** Applies to every kind of closure: a rejected milestone can also leave other matters open. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        end(event.initiative());
    }

    /** Withdraws the open votes and ends their tasks. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void end(UUID initiative) {
        Instant now = clock.instant();
        for (Round round : locked(initiative)) {
            round.withdraw(null, now);
            writer.end(round);
            auditLog.withdrawn(round);
        }
        process.withdrawn(rounds.itemsOf(initiative));
    }

    /** Whether a written vote is open on the matter, so that its submitter can still withdraw it. */
    public boolean canBeTakenBack(UUID item) {
        return rounds.last(item)
                .filter(it -> it.open() && !it.call().inSession())
                .isPresent();
    }

    /** Withdraws the written vote on a matter that contained an error. Ballots already cast stay on record. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void recall(UUID item, String grounds) {
        Round round = rounds.lockLast(item).orElseThrow();
        round.withdraw(grounds, clock.instant());
        writer.end(round);
        auditLog.recalled(round);
        process.withdrawn(List.of(item));
    }

    /** Ends the process of a matter that has no open round. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void endProcess(UUID item) {
        process.withdrawn(List.of(item));
    }

    /** Whether an annual plan or report of the initiative was ever submitted to a body. */
    public boolean hasYearSubmissions(UUID initiative) {
        return rounds.isAskedAbout(initiative, ItemKind.YEAR);
    }

    /** Extends each deadline by the time on hold, rounded up to the end of a working day. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeResumed event) {
        for (Round round : locked(event.initiative())) {
            Instant deadline = days.endOfDayFrom(round.deadline().plus(event.heldFor()));
            writer.moveDeadline(round.id(), deadline);
            auditLog.deadlineMoved(round, deadline);
            process.deadlineMoved(round.item().id(), deadline);
        }
    }

    private List<Round> locked(UUID initiative) {
        return rounds.openOf(initiative).stream()
                .map(rounds::lock)
                .filter(Round::open)
                .toList();
    }
}
