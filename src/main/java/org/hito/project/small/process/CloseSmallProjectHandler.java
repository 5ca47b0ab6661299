package org.hito.project.small.process;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.form.FormSchema;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.project.assessment.GateBasisReader;
import org.hito.project.assessment.GateFacts;
import org.hito.project.document.ProjectTexts;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.project.register.process.ProjectKey;
import org.hito.project.small.ImmediateApproval;
import org.hito.project.work.WorkOnProject;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/** Handles the task that reports a small project's result. */
@Component
class CloseSmallProjectHandler implements FormHandler<CloseSmallProjectForm> {

    private final Projects projects;
    private final WorkOnProject work;
    private final ImmediateApproval approval;
    private final GateDeciders deciders;
    private final GateBasisReader bases;
    private final ProjectTexts texts;
    private final PlausibilityWarnings warnings;

    CloseSmallProjectHandler(
            Projects projects,
            WorkOnProject work,
            ImmediateApproval approval,
            GateDeciders deciders,
            GateBasisReader bases,
            ProjectTexts texts,
            PlausibilityWarnings warnings) {
        this.projects = projects;
        this.work = work;
        this.approval = approval;
        this.deciders = deciders;
        this.bases = bases;
        this.texts = texts;
        this.warnings = warnings;
    }

    @Override
    public Set<String> neverPrefilled() {
        return Set.of(ImmediateApproval.FIELD);
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        Project project = projects.get(ProjectKey.of(task));
        GateFacts facts = bases.of(project).facts();
        return new FormPrefill(
                ProposeSmallProjectForm.describing(project).retain("result", "baseline", "target"),
                Map.of(),
                null,
                Map.of(),
                Map.of(
                        "accountsClosed",
                        texts.text("project.small.accounts", facts.releasedBefore(), facts.spent(), facts.unfunded())));
    }

    @Override
    public FormSchema offered(TaskFacts task, FormSchema form) {
        return approval.offer(form, deciders.of(projects.get(ProjectKey.of(task))));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, CloseSmallProjectForm form) {
        UUID id = ProjectKey.of(task);
        work.storeAnswers(id, Map.of("accountsClosed", String.valueOf(form.accountsClosed())));
        work.measure(id, List.of(new ExpectedResult.Measured(form.measured(), null)));
        // Whoever approves here does not see the gate's page, and so must read its warning now.
        if (Boolean.TRUE.equals(form.approve())
                && bases.of(projects.get(id)).facts().spentNothingOfItsRelease()) {
            warnings.raise("PROJECT_SPENT_NOTHING");
        }
        return Map.of();
    }
}
