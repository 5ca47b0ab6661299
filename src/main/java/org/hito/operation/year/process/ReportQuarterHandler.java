package org.hito.operation.year.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.ActionStart;
import org.hito.operation.year.WorkYear;
import org.hito.operation.year.Year;
import org.hito.operation.year.Years;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.TaskFacts;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prefills the actions with their current progress. On submission, it gives the gateway the number of quarters left. */
@Component
class ReportQuarterHandler implements FormHandler<ReportQuarterForm> {

    private final Years years;
    private final YearActions actions;
    private final ActionStart start;
    private final WorkYear work;
    private final JsonMapper json;

    ReportQuarterHandler(Years years, YearActions actions, ActionStart start, WorkYear work, JsonMapper json) {
        this.years = years;
        this.actions = actions;
        this.start = start;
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
        ArrayNode rows = data.putArray("actions");
        actions.of(UUID.fromString(task.businessKey()))
                .forEach(it -> rows.addObject().put("name", it.name()).put("progress", it.progress()));
        return FormPrefill.of(data);
    }

    /** An action cannot start without a baseline for its indicator. */
    @Override
    public List<FieldError> between(TaskFacts task, Answers answers) {
        Year year = years.get(UUID.fromString(task.businessKey()));
        List<YearAction> plan = actions.of(year.id());
        JsonNode rows = answers.data().path("actions");
        List<FieldError> errors = new ArrayList<>();
        for (int i = 0; i < Math.min(plan.size(), rows.size()); i++) {
            String field = "actions[%d].progress".formatted(i);
            if (rows.get(i).path("progress").asInt(0) > 0) {
                start.missing(year, plan.get(i))
                        .ifPresent(it -> errors.add(new FieldError(
                                        field, "max", Map.of("kind", "baseline", "limit", 0, "actual", it.indicator()))
                                .byRule()));
            }
        }
        return errors;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ReportQuarterForm form) {
        int left = work.quarter(
                UUID.fromString(task.businessKey()),
                Objects.requireNonNullElse(form.actions(), List.<ReportQuarterForm.Row>of()).stream()
                        .map(it -> new WorkYear.Progress(it.progress(), it.note()))
                        .toList());
        return Map.of("quartersLeft", left);
    }
}
