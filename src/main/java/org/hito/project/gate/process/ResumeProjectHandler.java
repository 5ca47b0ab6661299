package org.hito.project.gate.process;

import java.util.Map;
import org.hito.project.assessment.GateDecisions;
import org.hito.project.gate.ResumeProject;
import org.hito.project.register.process.ProjectKey;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Handles the task that ends a project's hold early. */
@Component
class ResumeProjectHandler implements FormHandler<ResumeProjectForm> {

    private final GateDecisions decisions;
    private final ResumeProject resumeProject;
    private final JsonMapper json;

    ResumeProjectHandler(GateDecisions decisions, ResumeProject resumeProject, JsonMapper json) {
        this.decisions = decisions;
        this.resumeProject = resumeProject;
        this.json = json;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public boolean offeredNext() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return FormPrefill.of(json.createObjectNode()
                .put("held", decisions.last(ProjectKey.of(task)).grounds()));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ResumeProjectForm form) {
        resumeProject.execute(ProjectKey.of(task), form.grounds());
        return Map.of();
    }
}
