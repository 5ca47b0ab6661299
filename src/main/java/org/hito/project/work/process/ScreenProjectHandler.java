package org.hito.project.work.process;

import java.util.Map;
import java.util.UUID;
import org.hito.project.register.process.CriteriaAnswers;
import org.hito.project.register.process.ProjectKey;
import org.hito.project.work.WorkOnProject;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the screening task and stores its answers. */
@Component
class ScreenProjectHandler implements FormHandler<ScreenProjectForm> {

    private final WorkOnProject work;

    ScreenProjectHandler(WorkOnProject work) {
        this.work = work;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ScreenProjectForm form) {
        UUID project = ProjectKey.of(task);
        work.storeAnswers(project, CriteriaAnswers.of(form, "findings", "evidence"));
        work.screened(project);
        return Map.of();
    }
}
