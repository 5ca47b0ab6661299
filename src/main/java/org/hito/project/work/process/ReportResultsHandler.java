package org.hito.project.work.process;

import java.util.Map;
import java.util.UUID;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.ExpectedResult.Measured;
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

/** Handles the results report task, with one row for each promised result. */
@Component
class ReportResultsHandler implements FormHandler<ReportResultsForm> {

    private final Projects projects;
    private final WorkOnProject work;
    private final JsonMapper json;

    ReportResultsHandler(Projects projects, WorkOnProject work, JsonMapper json) {
        this.projects = projects;
        this.work = work;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("results");
        for (ExpectedResult it : projects.get(ProjectKey.of(task)).results()) {
            ObjectNode row = rows.addObject()
                    .put("result", it.result())
                    .put("indicator", it.indicator())
                    .put("baseline", it.baseline())
                    .put("target", it.target());
            if (it.measured() != null) {
                row.put("measured", it.measured()).put("comment", it.comment());
            }
        }
        return FormPrefill.of(data);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ReportResultsForm form) {
        UUID project = ProjectKey.of(task);
        work.storeAnswers(project, CriteriaAnswers.of(form, "results", "lessons", "continuation", "evidence"));
        work.measure(
                project,
                form.results().stream()
                        .map(it -> new Measured(it.measured(), it.comment()))
                        .toList());
        return Map.of();
    }
}
