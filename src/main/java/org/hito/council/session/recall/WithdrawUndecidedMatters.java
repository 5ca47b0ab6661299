package org.hito.council.session.recall;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.lifecycle.InitiativeRoundUpdater;
import org.hito.council.round.matter.RecalledRounds;
import org.hito.council.round.matter.RoundRecalled;
import org.hito.council.session.proceedings.PointStatusListener;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Takes matters away from their council because their subject has ended. */
@Component
public class WithdrawUndecidedMatters {

    private final RoundList rounds;
    private final RecalledRounds recalled;
    private final ObsoleteAgendaItemRemover agendas;
    private final InitiativeRoundUpdater updater;
    private final PointStatusListener points;
    private final ApplicationEventPublisher events;

    WithdrawUndecidedMatters(
            RoundList rounds,
            RecalledRounds recalled,
            ObsoleteAgendaItemRemover agendas,
            InitiativeRoundUpdater updater,
            PointStatusListener points,
            ApplicationEventPublisher events) {
        this.rounds = rounds;
        this.recalled = recalled;
        this.agendas = agendas;
        this.updater = updater;
        this.points = points;
        this.events = events;
    }

    public boolean isVoteOpen(Collection<UUID> items) {
        return items.stream().flatMap(it -> rounds.last(it).stream()).anyMatch(Round::open);
    }

    /** Withdraws those that are adjourned, also from agendas, without giving reasons. The caller ends the process that waits for them. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(Collection<UUID> items) {
        for (UUID item : items) {
            agendas.lock(item);
            if (recalled.withdrawIfAdjourned(item)) {
                agendas.removeWithdrawn(item);
            }
        }
    }

    /** Withdraws a matter that no other process waits for. False if it is decided, or a session is voting on it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean withdraw(UUID item, String grounds) {
        if (updater.canBeTakenBack(item)) {
            takeBack(item, grounds);
            return true;
        }
        boolean waits = rounds.last(item)
                .map(it -> it.end().status())
                .filter(it -> it == RoundStatus.HELD || it == RoundStatus.LAPSED)
                .isPresent();
        if (waits) {
            execute(List.of(item));
            updater.endProcess(item);
        }
        return waits;
    }

    /** Withdraws a matter even while a session is voting on it, unless it is decided. The caller ends the process that waits for it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void atAnyPoint(UUID item, String grounds) {
        if (rounds.last(item).map(it -> it.end().status()).orElseThrow() == RoundStatus.CLOSED) {
            return;
        }
        agendas.lock(item);
        if (isVoteOpen(List.of(item))) {
            takeBack(item, grounds);
            points.withdrawn(item);
        } else {
            recalled.withdrawIfAdjourned(item);
        }
        agendas.removeWithdrawn(item);
    }

    private void takeBack(UUID item, String grounds) {
        updater.recall(item, grounds);
        rounds.last(item).ifPresent(it -> events.publishEvent(new RoundRecalled(it.id(), item)));
    }
}
