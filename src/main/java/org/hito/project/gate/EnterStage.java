package org.hito.project.gate;

import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.Projects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Moves a project to the stage that its process model has reached. */
@Component
public class EnterStage {

    private final Projects projects;
    private final AuditLog auditLog;
    private final GateDecisions decisions;

    EnterStage(Projects projects, AuditLog auditLog, GateDecisions decisions) {
        this.projects = projects;
        this.auditLog = auditLog;
        this.decisions = decisions;
    }

    /** Returns the work that the stage requires. A new idea, and a project that was cancelled at its gate, go straight to the gate. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Work execute(UUID id, @Nullable Gate gate) {
        GateDecision latest = decisions.latest(id).orElse(null);
        Project before = projects.get(id);
        // A small project leaves its gate without a decision when its amount is changed.
        boolean reopened = latest != null
                && latest.outcome() == GateOutcome.KILL
                && latest.gate() == before.gate()
                && (!before.isSmall() || gate == before.gate());
        if (latest != null && reopened && !latest.beforeGate()) {
            return Work.NONE;
        }
        Gate approved = latest != null && latest.outcome() == GateOutcome.GO ? latest.gate() : null;
        Project project = projects.enter(id, latest != null && reopened ? latest.gate() : gate, approved);
        auditLog.record(ProjectAuditWriter.of(project, ProjectAuditEvents.STAGE_ENTERED)
                .with("stage", project.stage().name())
                .with("gate", project.gate().name())
                .with("again", project.recycled()));
        return switch (project.gate()) {
            case G0 -> latest == null || (reopened && !project.recycled()) ? Work.NONE : Work.REVISE_IDEA;
            case G1 -> Work.SCREEN_PROJECT;
            case G2 -> !project.isSmall() ? Work.FORMULATE_PROJECT : latest == null ? Work.NONE : Work.REVISE_IDEA;
            case G3 -> Work.REPORT_PROGRESS;
            case G4 -> Work.REPORT_RESULTS;
        };
    }

    /** The work done in a stage before its gate. */
    public enum Work {
        NONE,
        REVISE_IDEA,
        SCREEN_PROJECT,
        FORMULATE_PROJECT,
        REPORT_PROGRESS,
        REPORT_RESULTS
    }
}
