package org.hito.council.round.roll;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.SeatsChanged;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Updates the voter lists (rolls) of a council's open votes when its members change. If a seat has not voted yet, its
 * vote and its voting task pass to its current holder and substitute. A seat that has voted or is recused keeps the
 * names that it had at that time.
 */
@Component
class UpdateRolls {

    private final RoundTable rounds;
    private final RoundWriter writer;
    private final ItemAuthors authors;
    private final WithdrawCandidates withdrawCandidates;
    private final RoundProcess process;
    private final CouncilAuditWriter auditLog;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;

    UpdateRolls(
            RoundTable rounds,
            RoundWriter writer,
            ItemAuthors authors,
            WithdrawCandidates withdrawCandidates,
            RoundProcess process,
            CouncilAuditWriter auditLog,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events) {
        this.rounds = rounds;
        this.writer = writer;
        this.authors = authors;
        this.withdrawCandidates = withdrawCandidates;
        this.process = process;
        this.auditLog = auditLog;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(SeatsChanged event) {
        rounds.openIn(event.body()).stream().filter(UpdateRolls::mayBeOutdated).forEach(it -> update(it.id()));
    }

    static boolean mayBeOutdated(Round round) {
        return round.item().choice() != null || !outdated(round).isEmpty();
    }

    void update(UUID id) {
        Round round = rounds.lock(id);
        if (round.open()) {
            update(round);
        }
    }

    private void update(Round round) {
        Set<UUID> excluded = excluded(round);
        for (RollSeat before : outdated(round)) {
            RollSeat after = before.withCurrentOccupants(round.rule().substitutes(), excluded);
            if (!after.equals(before)) {
                pass(round, before, after);
            }
        }
        if (withdrawCandidates.withdrawIneligible(round)) {
            notifyVoters(round);
        }
    }

    private static List<RollSeat> outdated(Round round) {
        return round.roll().stream()
                .filter(it -> !it.withCurrentOccupants(round.rule().substitutes(), Set.of())
                        .equals(it))
                .toList();
    }

    /** Nobody votes on their own item, despite a conflict of interest, or for a second seat. */
    private Set<UUID> excluded(Round round) {
        Set<UUID> excluded = new HashSet<>(authors.of(round.item()));
        round.roll().stream()
                .filter(it -> it.hasCast() || it.recused())
                .forEach(it -> excluded.addAll(it.representatives()));
        excluded.addAll(rounds.lastingConflicts(round.item().id()).keySet());
        return excluded;
    }

    private void pass(Round round, RollSeat before, RollSeat after) {
        round.replaceSeat(after);
        writer.reassignSeat(round, after);
        auditLog.rollChanged(round, after);
        process.seatPassed(round.item().id(), after);
        List<UUID> newVoters = after.representatives().stream()
                .filter(it -> !before.representatives().contains(it))
                .toList();
        if (!newVoters.isEmpty()) {
            events.publishEvent(new VoteReassigned(round.id(), round.item().id(), newVoters));
        }
    }

    /** Everyone who has voted is notified, so that the notification reveals no ballot. */
    private void notifyVoters(Round round) {
        Set<String> voters = round.roll().stream()
                .filter(RollSeat::voted)
                .flatMap(seat -> Stream.ofNullable(seat.voter()).filter(seat::admits))
                .map(it -> InAppNotifications.key("owner", it))
                .collect(Collectors.toSet());
        inAppNotifications.putLatest(
                voters,
                "council.ballot-shortened",
                Map.of("title", round.item().title()),
                "/rounds/" + round.id(),
                round.deadline());
    }
}
