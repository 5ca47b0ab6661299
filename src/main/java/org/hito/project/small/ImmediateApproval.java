package org.hito.project.small;

import java.util.List;
import java.util.UUID;
import org.hito.form.FormSchema;
import org.hito.platform.CurrentUser;
import org.hito.project.document.ProjectTexts;
import org.hito.project.gate.DecideGate;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.Projects;
import org.hito.workflow.task.TaskCompleted;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.form.CompleteTask;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Lets the person who may decide a small project's gate approve it with the form that leads there. The decision is recorded like any other. */
@Component
public class ImmediateApproval {

    public static final String FIELD = "approve";

    private final TaskOperations tasks;
    private final ObjectProvider<CompleteTask> completeTask;
    private final FormEntries entries;
    private final Projects projects;
    private final GateDeciders deciders;
    private final DecideGate decideGate;
    private final CurrentUser currentUser;
    private final ProjectTexts texts;

    ImmediateApproval(
            TaskOperations tasks,
            ObjectProvider<CompleteTask> completeTask,
            FormEntries entries,
            Projects projects,
            GateDeciders deciders,
            DecideGate decideGate,
            CurrentUser currentUser,
            ProjectTexts texts) {
        this.tasks = tasks;
        this.completeTask = completeTask;
        this.entries = entries;
        this.projects = projects;
        this.deciders = deciders;
        this.decideGate = decideGate;
        this.currentUser = currentUser;
        this.texts = texts;
    }

    /** The form without its tick, unless the current user is among these deciders. */
    public FormSchema offer(FormSchema form, GateDeciders.Decider decider) {
        return decider.permission(currentUser.person()).isGranted() ? form : form.without(FIELD);
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(TaskCompleted event) {
        TaskRow task = event.task();
        if (task.process().equals(ProjectModels.SHORT_STAGE)
                && entries.ofTask(task.id())
                        .filter(it -> it.data().path(FIELD).asBoolean(false))
                        .isPresent()) {
            approve(UUID.fromString(task.businessKey()));
        }
    }

    /** Leaves the gate open if it awaits a chamber's own review, or if its money cannot be released yet. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void approve(UUID id) {
        Project project = projects.get(id);
        if (!deciders.of(project)
                .permission(currentUser.person())
                .and(decideGate.toRelease(project))
                .isGranted()) {
            return;
        }
        ObjectNode decision = JsonNodeFactory.instance
                .objectNode()
                .put("decision", GateOutcome.GO.name())
                .put("grounds", texts.text("project.small.approved." + project.gate()));
        tasks.openInProjects(List.of(id)).stream()
                .filter(it -> it.element().equals(ProjectModels.APPROVAL))
                .forEach(it -> completeTask.getObject().execute(it.id(), decision));
    }
}
