package org.hito.operation.year.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.action.ActionBaselines;
import org.hito.operation.year.lifecycle.YearLifecycle;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the task that reports progress on the annual plan for one period, such as a quarter. It prefills and records
 * each action's progress, and sets the process variable {@code quartersLeft}, which is 0 after the last report.
 */
@Component
class ReportQuarterHandler implements FormHandler<ReportQuarterForm> {

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final ActionBaselines baselines;
    private final YearLifecycle lifecycle;
    private final JsonMapper json;
    private final MessageSource messages;

    ReportQuarterHandler(
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            ActionBaselines baselines,
            YearLifecycle lifecycle,
            JsonMapper json,
            MessageSource messages) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.baselines = baselines;
        this.lifecycle = lifecycle;
        this.json = json;
        this.messages = messages;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("actions");
        String removed = messages.getMessage("operation.action.removed", null, LocaleContextHolder.getLocale());
        actions.reportRows(UUID.fromString(task.businessKey()))
                .forEach(it -> rows.addObject()
                        .put("name", it.map(YearAction::name).orElse(removed))
                        .put("progress", it.map(YearAction::progress).orElse(0)));
        return FormPrefill.of(data);
    }

    /** An action cannot start without a baseline for its indicator. */
    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        OperatingYear operatingYear = operatingYearRepository.get(UUID.fromString(task.businessKey()));
        List<Optional<YearAction>> plan = actions.reportRows(operatingYear.id());
        JsonNode rows = answers.data().path("actions");
        List<FieldError> errors = new ArrayList<>();
        for (int i = 0; i < Math.min(plan.size(), rows.size()); i++) {
            String field = "actions[%d].progress".formatted(i);
            if (rows.get(i).path("progress").asInt(0) > 0) {
                plan.get(i)
                        .flatMap(it -> baselines.missing(operatingYear, it))
                        .ifPresent(it -> errors.add(new FieldError(
                                        field, "max", Map.of("kind", "baseline", "limit", 0, "actual", it.indicator()))
                                .byRule()));
            }
        }
        return errors;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ReportQuarterForm form) {
        int left = lifecycle.reportPeriod(
                UUID.fromString(task.businessKey()),
                Objects.requireNonNullElse(form.actions(), List.<ReportQuarterForm.Row>of()).stream()
                        .map(it -> new YearLifecycle.Progress(it.progress(), it.note()))
                        .toList());
        return Map.of("quartersLeft", left);
    }
}
