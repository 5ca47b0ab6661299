package org.hito.project.imported;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.BudgetPart;
import org.hito.project.register.Deliverable;
import org.hito.project.register.EarlierGates;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Idea;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectPath;
import org.hito.project.register.Projects;
import org.hito.project.register.Proposal;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Stores an imported project at the stage that it had reached before Hito was used. The caller checks the permission
 * and asks the council to confirm the import.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class ImportedProjects {

    /** Their type among the items of an import. */
    public static final String TYPE = "project";

    /**
     * @param earlier null for an idea that has passed no gate
     * @param released at most the budget; zero without {@code earlier}. It counts as released from {@code begunOn}
     */
    public record EarlierProject(
            Idea idea,
            LocalDate begunOn,
            @Nullable EarlierGates earlier,
            BigDecimal budget,
            BigDecimal released,
            List<Deliverable> deliverables,
            List<ExpectedResult> results) {}

    private final Projects projects;
    private final Processes processes;
    private final CommunityCalendar calendar;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;

    ImportedProjects(
            Projects projects,
            Processes processes,
            CommunityCalendar calendar,
            CurrentUser currentUser,
            AuditLog auditLog) {
        this.projects = projects;
        this.processes = processes;
        this.calendar = calendar;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
    }

    /** The project takes pledges and expenses from now on, even if it is finished. Call {@link #resume} once they are recorded. */
    public Project add(UUID initiative, EarlierProject it) {
        Instant begun = noon(it.begunOn());
        Proposal proposal = new Proposal(initiative, null, it.idea(), it.results(), parts(it, begun));
        EarlierGates earlier = it.earlier();
        Project project = projects.addImported(proposal, earlier, it.deliverables(), currentUser.person(), begun);
        AuditEntry entry = ProjectAuditWriter.idea(
                        project, ProjectAuditWriter.budgeted(project, ProjectAuditEvents.IMPORTED))
                .with("answers", Map.of())
                .with("reference", project.reference())
                .with("kind", project.idea().kind().name())
                .with("proposedAt", begun.toString())
                .with("workingGroup", null)
                .with("gate", project.gate().name());
        auditLog.record(
                earlier == null
                        ? entry
                        : entry.with("earlierGate", earlier.gate().name())
                                .with("decided", earlier.decidedOn().toString())
                                .with("decidedBy", earlier.decidedBy())
                                .with("minutes", earlier.minutes()));
        return project;
    }

    /** The released money paid for the stage that the last gate opened. The rest waits for the execution. */
    private static List<BudgetPart> parts(EarlierProject it, Instant begun) {
        List<BudgetPart> parts = new ArrayList<>();
        EarlierGates earlier = it.earlier();
        if (earlier != null && it.released().signum() > 0) {
            BudgetPart.Purpose purpose = switch (earlier.gate()) {
                case G0 -> BudgetPart.Purpose.SCREENING;
                case G1 -> BudgetPart.Purpose.FORMULATION;
                case G2, G3, G4 -> BudgetPart.Purpose.EXECUTION;
            };
            parts.add(new BudgetPart(purpose, null, it.released(), begun));
        }
        BigDecimal rest = it.budget().subtract(it.released());
        if (rest.signum() > 0) {
            parts.add(BudgetPart.planned(BudgetPart.Purpose.EXECUTION, null, rest));
        }
        return parts;
    }

    /** Opens the task of the project's stage, or closes it if it has passed its last gate. */
    public void resume(Project project) {
        EarlierGates earlier = project.earlier();
        if (earlier == null || earlier.gate() != Gate.G4) {
            processes.startAt(
                    ProjectModels.stageOf(ProjectPath.FULL, project.gate()),
                    ProjectModels.GATING,
                    project.id().toString(),
                    ProjectModels.variables(project));
            return;
        }
        Project closed = projects.change(project.id(), it -> {
            it.finishedElsewhere(noon(earlier.decidedOn()));
            return it;
        });
        auditLog.record(ProjectAuditWriter.moved(closed, ProjectAuditEvents.FINISHED_ELSEWHERE)
                .with("gate", Gate.G4.name())
                .with("decision", GateOutcome.GO.name()));
    }

    /** At noon, the day is the same in the community's zone and in UTC. */
    private Instant noon(LocalDate day) {
        return calendar.at(day, LocalTime.NOON);
    }
}
