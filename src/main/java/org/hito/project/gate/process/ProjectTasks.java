package org.hito.project.gate.process;

import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.TeamRole;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.project.assessment.GateDecision;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.register.Deliverable;
import org.hito.project.register.Gate;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.Projects;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Defines who gets a project's tasks and when they are due. Work goes to the initiative's team and the working group's
 * members; the decision at the end of a stage goes to whoever must decide it.
 */
@Component
class ProjectTasks implements TaskScopes {

    /** The working days allowed for project work without a set deadline. The number is Hito's own choice. */
    private static final int TERM = 10;

    private final Projects projects;
    private final GateDeciders deciders;
    private final CommunityCalendar calendar;
    private final WorkingDays days;
    private final Clock clock;
    private final GateDecisions decisions;

    ProjectTasks(
            Projects projects,
            GateDeciders deciders,
            CommunityCalendar calendar,
            WorkingDays days,
            Clock clock,
            GateDecisions decisions) {
        this.projects = projects;
        this.deciders = deciders;
        this.calendar = calendar;
        this.days = days;
        this.clock = clock;
        this.decisions = decisions;
    }

    @Override
    public Set<String> processes() {
        return ProjectModels.ALL;
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        Project project = projects.get(UUID.fromString(businessKey));
        Map<String, UUID> holders = new HashMap<>();
        for (TeamRole role : TeamRole.values()) {
            holders.put(role.modelName(), project.initiative());
        }
        holders.put("group", project.workingGroup() == null ? project.id() : project.workingGroup());
        return new TaskScope(project.initiative(), project.id(), due(project), holders);
    }

    @Override
    public @Nullable String nameKey(String businessKey, String element) {
        return element.equals(ProjectModels.APPROVAL)
                ? "project.gate." + projects.get(UUID.fromString(businessKey)).gate()
                : null;
    }

    @Override
    public List<Instant> approvals(String businessKey) {
        return decisions.of(UUID.fromString(businessKey)).stream()
                .filter(it -> it.outcome() == GateOutcome.GO)
                .map(GateDecision::at)
                .toList();
    }

    @Override
    public List<String> audienceOverride(String process, String businessKey, String element) {
        return ProjectModels.DECISIONS.contains(element)
                ? deciders.of(projects.get(UUID.fromString(businessKey))).keys()
                : List.of();
    }

    /**
     * Returns the task's due date. For a project on hold it is the end of the hold. A progress report is due with the first
     * open deliverable. Other work is due two weeks after it opened, or after a small project's last day, so that a reminder is sent.
     */
    private @Nullable Instant due(Project project) {
        if (project.status() == ProjectStatus.HELD) {
            return project.heldUntil() == null ? null : calendar.endOf(project.heldUntil());
        }
        Instant soon = days.endOfWorkingDay(TERM, clock.instant());
        if (project.isSmall() && project.gate() == Gate.G4) {
            return project.deliverables().stream()
                    .filter(Deliverable::open)
                    .map(it -> days.endOfWorkingDay(TERM, calendar.endOf(it.dueOn())))
                    .filter(soon::isBefore)
                    .findFirst()
                    .orElse(soon);
        }
        return project.gate() != Gate.G3
                ? soon
                : project.deliverables().stream()
                        .filter(Deliverable::open)
                        .map(Deliverable::dueOn)
                        .min(Comparator.naturalOrder())
                        .map(calendar::endOf)
                        .orElse(soon);
    }
}
