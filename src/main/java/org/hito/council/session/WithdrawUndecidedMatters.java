package org.hito.council.session;

import java.util.Collection;
import java.util.UUID;
import org.hito.council.round.RecalledRounds;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Takes matters away from their council because their subject has ended. The council is not given the reasons. */
@Component
public class WithdrawUndecidedMatters {

    private final RoundList rounds;
    private final RecalledRounds recalled;
    private final ObsoleteAgendaItemRemover agendas;

    WithdrawUndecidedMatters(RoundList rounds, RecalledRounds recalled, ObsoleteAgendaItemRemover agendas) {
        this.rounds = rounds;
        this.recalled = recalled;
        this.agendas = agendas;
    }

    public boolean isVoteOpen(Collection<UUID> items) {
        return items.stream().flatMap(it -> rounds.last(it).stream()).anyMatch(Round::open);
    }

    /** Withdraws those that are adjourned, also from agendas. The caller ends the process that waits for them. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(Collection<UUID> items) {
        for (UUID item : items) {
            agendas.lock(item);
            if (recalled.withdrawIfAdjourned(item)) {
                agendas.removeWithdrawn(item);
            }
        }
    }
}
