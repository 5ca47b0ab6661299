package org.hito.creation.milestone;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.condition.ConditionLapsed;
import org.hito.council.condition.ConditionList;
import org.hito.council.item.ItemKind;
import org.hito.creation.CreationAuditEvents;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.ReopenedMilestones;
import org.hito.creation.phase.Reopening;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Puts an approved milestone before the council again, in a separate vote, when a condition of its approval was not met in
 * time. The running phase continues. Further missed conditions open no second vote on the same milestone while this one is
 * open.
 */
@Component
public class ReopenMilestone {

    private final Initiatives initiatives;
    private final ReopenedMilestones reopenedMilestones;
    private final CompileDossier compileDossier;
    private final ConditionList conditions;
    private final Processes processes;
    private final AuditLog auditLog;
    private final Clock clock;

    ReopenMilestone(
            Initiatives initiatives,
            ReopenedMilestones reopenedMilestones,
            CompileDossier compileDossier,
            ConditionList conditions,
            Processes processes,
            AuditLog auditLog,
            Clock clock) {
        this.initiatives = initiatives;
        this.reopenedMilestones = reopenedMilestones;
        this.compileDossier = compileDossier;
        this.conditions = conditions;
        this.processes = processes;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(ConditionLapsed event) {
        UUID initiative = event.initiative();
        Phase phase = event.phase();
        if (event.kind() == ItemKind.MILESTONE && initiative != null && phase != null && canReopen(initiative, phase)) {
            reopenedMilestones.add(
                    new Reopening(event.condition(), initiative, phase, event.text(), event.due(), null),
                    clock.instant());
            auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), CreationAuditEvents.MILESTONE_REOPENED)
                    .with("milestone", phase.milestone())
                    .with("condition", event.condition().toString())
                    .with("text", event.text()));
            processes.start(
                    PhaseModels.REOPENING, event.condition().toString(), Map.of("initiativeId", initiative.toString()));
        }
    }

    private boolean canReopen(UUID id, Phase phase) {
        var initiative = initiatives.get(id);
        return initiative.status() != InitiativeStatus.CLOSED
                && initiative.milestone(phase).status().approved();
    }

    /** Resubmits the milestone and returns the id of the new matter. */
    @Transactional(propagation = Propagation.MANDATORY)
    public UUID resubmit(UUID condition) {
        UUID item = compileDossier.resubmit(
                reopenedMilestones.get(condition), conditions.ofTask(condition).item());
        reopenedMilestones.asked(condition, item);
        return item;
    }

    /** Stores the director's answer after the council returned the milestone. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void answer(UUID condition, String answer) {
        reopenedMilestones.answered(condition, answer);
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeWithdrawn event) {
        for (Reopening reopening : reopenedMilestones.open(event.initiative())) {
            reopenedMilestones.ended(reopening.condition(), clock.instant());
            processes.sendMessage(
                    "initiative.withdrawn",
                    PhaseModels.REOPENING,
                    reopening.condition().toString(),
                    Map.of());
        }
    }
}
