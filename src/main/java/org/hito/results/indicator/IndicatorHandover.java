package org.hito.results.indicator;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.TeamRole;
import org.hito.initiative.team.DirectorChanged;
import org.hito.initiative.team.SuccessorFinder;
import org.hito.initiative.team.TeamChanged;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Reassigns the indicators of people who are no longer the director or a professional of their initiative. */
@Component
@Transactional(propagation = Propagation.MANDATORY)
class IndicatorHandover {

    private final SuccessorFinder successorFinder;
    private final IndicatorTable table;
    private final IndicatorAuditWriter auditLog;

    IndicatorHandover(SuccessorFinder successorFinder, IndicatorTable table, IndicatorAuditWriter auditLog) {
        this.successorFinder = successorFinder;
        this.table = table;
        this.auditLog = auditLog;
    }

    @EventListener
    public void on(TeamChanged change) {
        if (!change.joined()) {
            reassign(change.initiative(), change.successor());
        }
    }

    @EventListener
    public void on(DirectorChanged passed) {
        reassign(passed.initiative(), passed.to());
    }

    private void reassign(UUID initiative, @Nullable UUID preferred) {
        successorFinder
                .in(initiative, preferred, role -> role != TeamRole.SECRETARY)
                .ifPresent(handover -> {
                    for (Indicator indicator : table.of(List.of(initiative))) {
                        if (!handover.remaining().contains(indicator.responsible())) {
                            table.reassign(indicator.id(), handover.person());
                            auditLog.reassigned(indicator, handover.person());
                        }
                    }
                });
    }
}
