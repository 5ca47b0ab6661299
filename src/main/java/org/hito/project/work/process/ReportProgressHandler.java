package org.hito.project.work.process;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.project.register.Deliverable;
import org.hito.project.register.Deliverable.Progress;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.project.register.process.CriteriaAnswers;
import org.hito.project.register.process.ProjectKey;
import org.hito.project.work.WorkOnProject;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Handles the progress report task, with one row for each open deliverable. */
@Component
class ReportProgressHandler implements FormHandler<ReportProgressForm> {

    private final Projects projects;
    private final WorkOnProject work;
    private final JsonMapper json;

    ReportProgressHandler(Projects projects, WorkOnProject work, JsonMapper json) {
        this.projects = projects;
        this.work = work;
        this.json = json;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("deliverables");
        Project project = projects.get(ProjectKey.of(task));
        for (Deliverable it : project.reported()) {
            ObjectNode row = rows.addObject()
                    .put("deliverable", it.deliverable())
                    .put("owner", it.owner())
                    .put("dueOn", it.dueOn().toString())
                    .put("progress", it.progress());
            if (project.recycled()) {
                row.put("status", it.status().name());
                Optional.ofNullable(it.deviation()).ifPresent(text -> row.put("deviation", text));
            }
        }
        return FormPrefill.of(data);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ReportProgressForm form) {
        UUID project = ProjectKey.of(task);
        work.storeAnswers(project, CriteriaAnswers.of(form, "deliverables", "remarks", "evidence"));
        work.progress(
                project,
                form.deliverables().stream()
                        .map(it -> new Progress(it.status(), it.progress().intValue(), it.deviation()))
                        .toList());
        return Map.of();
    }
}
