package org.hito.project.work.process;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.project.proposal.ProposeProjectForm;
import org.hito.project.register.Budget;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAnswers;
import org.hito.project.register.Projects;
import org.hito.project.register.process.ProjectKey;
import org.hito.project.work.WorkOnProject;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Prefills the form with the project's current idea, and stores the revision. */
@Component
class ReviseIdeaHandler implements FormHandler<ReviseIdeaForm> {

    private final Projects projects;
    private final ProjectAnswers answers;
    private final WorkOnProject work;

    ReviseIdeaHandler(Projects projects, ProjectAnswers answers, WorkOnProject work) {
        this.projects = projects;
        this.answers = answers;
        this.work = work;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Project project = projects.get(ProjectKey.of(task));
        Map<String, String> gateAnswers = answers.of(project.id());
        ObjectNode data = ProposeProjectForm.describing(project, project.budget()::of);
        List.of("strategicFit", "firmsInterest").forEach(key -> data.put(key, gateAnswers.get(key)));
        return FormPrefill.of(data);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ReviseIdeaForm form) {
        UUID project = ProjectKey.of(task);
        work.storeAnswers(project, Map.of("strategicFit", form.strategicFit(), "firmsInterest", form.firmsInterest()));
        work.revise(
                project,
                idea -> idea.revised(form.summary(), form.targetPublic(), form.intervention(), form.bottleneck()),
                form.results().stream().map(ProposeProjectForm.Row::promised).toList(),
                Budget.estimated(
                        form.screeningCost(),
                        form.formulationCost(),
                        form.executionEstimate(),
                        form.closingEstimate()));
        return Map.of();
    }
}
