package org.hito.project.gate;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.council.condition.ConditionLapsed;
import org.hito.council.condition.LapseResolved;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.lifecycle.RoundAdjourned;
import org.hito.council.round.lifecycle.RoundResumed;
import org.hito.council.round.matter.Recallable;
import org.hito.council.rule.Outcome;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.gate.DecideGate.Verdict;
import org.hito.project.register.AuthorsOfProjects;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModelFeatures;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectSheet;
import org.hito.project.register.ProjectSheets;
import org.hito.project.register.Projects;
import org.hito.project.register.SpendingStop;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Applies a council's vote on a project to that project, in the same transaction. It also pauses the project while the
 * vote is adjourned, and freezes its money while a condition of the approval is overdue.
 */
@Component
class ProjectMatter implements Recallable {

    private final Projects projects;
    private final ProjectSheets sheets;
    private final DecideGate decideGate;
    private final Processes processes;
    private final ProjectModelFeatures features;
    private final AuditLog auditLog;
    private final AuthorsOfProjects authors;

    ProjectMatter(
            Projects projects,
            ProjectSheets sheets,
            DecideGate decideGate,
            Processes processes,
            ProjectModelFeatures features,
            AuditLog auditLog,
            AuthorsOfProjects authors) {
        this.projects = projects;
        this.sheets = sheets;
        this.decideGate = decideGate;
        this.processes = processes;
        this.features = features;
        this.auditLog = auditLog;
        this.authors = authors;
    }

    @Override
    public MatterType type() {
        return MatterType.PROJECT;
    }

    @Override
    public void decided(RoundClosed event) {
        UUID item = event.item().id();
        GateOutcome outcome = outcome(event.outcome());
        sheets.ofItem(item).map(ProjectSheet::project).ifPresent(project -> {
            boolean rework = outcome == GateOutcome.RECYCLE && features.allowsCorrection(projects.get(project));
            decideGate.execute(project, new Verdict(outcome, rework, null, event.reasons(), null, item));
        });
    }

    @Override
    public Set<UUID> authors(Item item) {
        UUID project = item.project();
        return project == null ? Set.of() : authors.authorsOf(project);
    }

    /** A project that waited for an adjourned vote becomes active again. */
    @Override
    public void recalled(Item item, String grounds) {
        projects.change(item.subject(), project -> {
            project.adjourned(false);
            auditLog.record(ProjectAuditWriter.moved(project, ProjectAuditEvents.SUBMISSION_RECALLED)
                    .with("item", item.id().toString())
                    .with("grounds", grounds));
            return project;
        });
    }

    /** A recall is no decision, so it reopens the form directly. */
    @Override
    public Optional<String> reopenedForm() {
        return Optional.of("formulate-project");
    }

    private static GateOutcome outcome(Outcome resolution) {
        return switch (resolution) {
            case APPROVED, APPROVED_WITH_CONDITIONS -> GateOutcome.GO;
            case RETURNED -> GateOutcome.RECYCLE;
            case REJECTED -> GateOutcome.KILL;
        };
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
        sheets.ofItem(item)
                .ifPresent(sheet -> projects.change(sheet.project(), project -> {
                    project.adjourned(held);
                    auditLog.record(ProjectAuditWriter.moved(
                                    project, held ? ProjectAuditEvents.PUT_OFF : ProjectAuditEvents.TAKEN_UP)
                            .with("item", item.toString()));
                    return project;
                }));
    }

    /** A condition of the approval was not met by its deadline: spending stops, and no gate releases more money. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(ConditionLapsed event) {
        sheets.ofItem(event.item()).ifPresent(sheet -> {
            projects.changeEvenIfInactive(sheet.project(), project -> {
                project.stop(new SpendingStop(event.condition(), event.text()));
                return record(project, ProjectAuditEvents.MONEY_STOPPED, event.condition(), event.text());
            });
            sendGateMessage("project.money-stopped", sheet.project());
        });
    }

    /** A lapsed condition was met late or waived: the money is unfrozen, unless another condition also freezes it. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(LapseResolved event) {
        sheets.ofItem(event.item()).ifPresent(sheet -> {
            boolean freed = projects.changeEvenIfInactive(sheet.project(), project -> {
                boolean last = project.liftStop(event.condition());
                record(
                        project,
                        last ? ProjectAuditEvents.STOP_OVER : ProjectAuditEvents.STOP_LESS,
                        event.condition(),
                        event.text());
                return last;
            });
            if (freed) {
                sendGateMessage("project.money-freed", sheet.project());
            }
        });
    }

    private Project record(Project project, String event, UUID condition, String text) {
        auditLog.record(ProjectAuditWriter.of(project, event)
                .with("condition", condition.toString())
                .with("text", text));
        return project;
    }

    /**
     * Sends a message to the gate process, so that a gate awaiting the director is assessed again with the project's current
     * state.
     */
    private void sendGateMessage(String message, UUID project) {
        processes.sendMessage(message, ProjectModels.GATE, project.toString(), Map.of());
    }
}
