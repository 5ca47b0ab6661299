package org.hito.project.gate;

import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditLog;
import org.hito.identity.community.SettingChanged;
import org.hito.initiative.team.DirectorChanged;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.decision.CouncilGateRule;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.GateDeciders.Decider;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.Projects;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reassigns open project review (gate) tasks to whoever must now decide them. A setting, a council member or the
 * director may have changed since the task opened, and no task should wait for a person who may not decide it.
 */
@Component
public class ReassignGates {

    private final TaskOperations tasks;
    private final Projects projects;
    private final GateDeciders deciders;
    private final CouncilGateRule councilRule;
    private final Processes processes;
    private final AuditLog auditLog;
    private final JobItems items;
    private final InitiativeLocks locks;

    ReassignGates(
            TaskOperations tasks,
            Projects projects,
            GateDeciders deciders,
            CouncilGateRule councilRule,
            Processes processes,
            AuditLog auditLog,
            JobItems items,
            InitiativeLocks locks) {
        this.tasks = tasks;
        this.projects = projects;
        this.deciders = deciders;
        this.councilRule = councilRule;
        this.processes = processes;
        this.auditLog = auditLog;
        this.items = items;
        this.locks = locks;
    }

    /** The new or the previous director may be the author of a waiting project. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(DirectorChanged event) {
        waiting().filter(it -> event.initiative().equals(it.initiative())).forEach(this::reassign);
    }

    /** The community may have turned on separation of duties or named another decider. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(SettingChanged event) {
        locks.lockAll(() -> waiting()
                .filter(this::isMisdirected)
                .map(TaskRow::initiative)
                .filter(Objects::nonNull)
                .toList());
        waiting().filter(this::isMisdirected).forEach(this::reassign);
    }

    public void execute() {
        items.forEach(
                "gates",
                waiting().toList(),
                it -> new JobItem(it.businessKey(), it.initiative()),
                it -> isOwedToCouncil(it) || isMisdirected(it),
                task -> waiting().filter(it -> it.id().equals(task.id())).forEach(this::redirect));
    }

    private void redirect(TaskRow task) {
        if (isOwedToCouncil(task)) {
            processes.moveToken(task.processInstance(), task.element(), ProjectModels.ASSESSMENT);
        } else {
            reassign(task);
        }
    }

    /** The process of an initiative on hold cannot move, so its task waits for a later run. */
    private boolean isOwedToCouncil(TaskRow task) {
        return task.element().equals(ProjectModels.APPROVAL)
                && !task.held()
                && councilRule.isOwedToCouncil(projects.get(UUID.fromString(task.businessKey())));
    }

    private boolean isMisdirected(TaskRow task) {
        return !tasks.hasAudience(
                task,
                deciders.of(projects.get(UUID.fromString(task.businessKey()))).keys());
    }

    private Stream<TaskRow> waiting() {
        return tasks.openAt(ProjectModels.GATE, ProjectModels.DECISIONS).stream();
    }

    private void reassign(TaskRow task) {
        Project project = projects.get(UUID.fromString(task.businessKey()));
        Decider decider = deciders.of(project);
        if (tasks.changeAudience(task, decider.keys())) {
            auditLog.record(ProjectAuditWriter.of(project, ProjectAuditEvents.GATE_PASSED_ON)
                    .with("gate", project.gate().name())
                    .with("gateDecider", decider.rule().name()));
        }
    }
}
