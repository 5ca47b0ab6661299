package org.hito.creation.milestone;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.Remark;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.lifecycle.RoundAdjourned;
import org.hito.council.round.lifecycle.RoundResumed;
import org.hito.council.round.matter.Recallable;
import org.hito.council.rule.Outcome;
import org.hito.creation.CreationAuditEvents;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.phase.LifecycleTransition;
import org.hito.creation.phase.PhaseEndRecorder;
import org.hito.creation.phase.Remarks;
import org.hito.creation.phase.ReopenedMilestones;
import org.hito.creation.phase.Reopening;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.MilestoneStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.event.InitiativeFormalised;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Applies the council's decision on a submitted dossier to its initiative, and reopens the phase when the director recalls it. */
@Component
class MilestoneMatter implements Recallable {

    private final Initiatives initiatives;
    private final FrozenDossiers frozen;
    private final Remarks remarks;
    private final PhaseEndRecorder ends;
    private final ReopenedMilestones reopenedMilestones;
    private final LifecycleTransition transition;
    private final AuditLog auditLog;
    private final MilestoneSummary summary;
    private final MilestoneSteps steps;

    MilestoneMatter(
            Initiatives initiatives,
            FrozenDossiers frozen,
            Remarks remarks,
            PhaseEndRecorder ends,
            ReopenedMilestones reopenedMilestones,
            LifecycleTransition transition,
            AuditLog auditLog,
            MilestoneSummary summary,
            MilestoneSteps steps) {
        this.initiatives = initiatives;
        this.frozen = frozen;
        this.remarks = remarks;
        this.ends = ends;
        this.reopenedMilestones = reopenedMilestones;
        this.transition = transition;
        this.auditLog = auditLog;
        this.summary = summary;
        this.steps = steps;
    }

    @Override
    public MatterType type() {
        return MatterType.MILESTONE;
    }

    @Override
    public void decided(RoundClosed event) {
        frozen.ofItem(event.item().id()).ifPresent(it -> decided(it.initiative(), it.phase(), event));
    }

    private void decided(UUID initiative, Phase phase, RoundClosed event) {
        MilestoneStatus outcome = status(event.outcome());

        Initiative decided = initiatives.change(initiative, it -> {
            it.decided(phase, outcome, event.at());
            return it;
        });
        int round = decided.milestone(phase).round();
        if (outcome == MilestoneStatus.RETURNED) {
            remarks.save(initiative, phase, round, numbered(event.remarks()));
        }
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), CreationAuditEvents.MILESTONE_DECIDED)
                .with("milestone", phase.milestone())
                .with("round", round)
                .with("outcome", outcome.name())
                .with("decidedAt", event.at().toString())
                .with("remarks", remarks.fingerprint(initiative, phase, round))
                .with("item", event.item().id().toString()));
        Optional<Reopening> reopening = reopenedMilestones.ofItem(event.item().id());
        if (reopening.isPresent()) {
            decidedAgain(decided, outcome, reopening.get(), event);
            return;
        }
        if (outcome != MilestoneStatus.RETURNED) {
            ends.left(initiative, phase);
        }
        if (outcome == MilestoneStatus.REJECTED) {
            ends.closed(initiative);
        }
        if (phase == Phase.STRUCTURING && outcome.approved()) {
            transition.announce(new InitiativeFormalised(initiative));
        }
    }

    /** The vote on a reopened milestone ends no phase, but a rejection ends all running work. */
    private void decidedAgain(Initiative initiative, MilestoneStatus outcome, Reopening reopening, RoundClosed event) {
        if (outcome == MilestoneStatus.RETURNED) {
            return;
        }
        reopenedMilestones.ended(reopening.condition(), event.at());
        if (initiative.status() == InitiativeStatus.CLOSED) {
            ends.closed(initiative.id());
            transition.announce(new InitiativeWithdrawn(initiative.id()));
            transition.move(initiative.id(), "initiative.withdrawn");
        }
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundAdjourned event) {
        adjourned(event.item(), true);
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundResumed event) {
        adjourned(event.item(), false);
    }

    private void adjourned(UUID item, boolean held) {
        frozen.ofItem(item)
                .ifPresent(frozenDossier -> initiatives.change(frozenDossier.initiative(), it -> {
                    it.adjourned(frozenDossier.phase(), held);
                    return it;
                }));
    }

    @Override
    public void recalled(Item item, String grounds) {
        FrozenDossier dossier = frozen.ofItem(item.id()).orElseThrow();
        initiatives.change(dossier.initiative(), it -> {
            it.recall(dossier.phase());
            return it;
        });
        auditLog.record(
                AuditEntry.of(AuditStream.initiative(dossier.initiative()), CreationAuditEvents.MILESTONE_RECALLED)
                        .with("milestone", dossier.phase().milestone())
                        .with("round", dossier.round())
                        .with("item", item.id().toString())
                        .with("grounds", grounds));
    }

    @Override
    public List<String> summary(Item item) {
        return summary.of(item);
    }

    @Override
    public List<FormOption> steps(Item item) {
        return steps.done(item);
    }

    @Override
    public List<FormOption> repeatableSteps(Item item) {
        return steps.repeatable(item);
    }

    private static List<Remarks.Numbered> numbered(List<Remark> remarks) {
        List<Remarks.Numbered> numbered = new ArrayList<>();
        for (Remark remark : remarks) {
            numbered.add(
                    new Remarks.Numbered(numbered.size() + 1, remark.institution(), remark.grounds(), remark.steps()));
        }
        return numbered;
    }

    private static MilestoneStatus status(Outcome outcome) {
        return MilestoneStatus.valueOf(outcome.name());
    }
}
