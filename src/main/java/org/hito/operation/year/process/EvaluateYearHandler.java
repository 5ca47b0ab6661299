package org.hito.operation.year.process;

import java.util.Map;
import java.util.UUID;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.results.design.EvaluationDesignFormatter;
import org.hito.results.design.EvaluationDesigns;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Handles the task that evaluates an operating year. It prefills the year's goal and the initiative's planned
 * evaluation method; the answers are stored as entered.
 */
@Component
class EvaluateYearHandler implements FormHandler<EvaluateYearForm> {

    private final OperatingYearRepository operatingYearRepository;
    private final EvaluationDesigns designs;
    private final EvaluationDesignFormatter designFormatter;
    private final MessageSource messages;
    private final JsonMapper json;

    EvaluateYearHandler(
            OperatingYearRepository operatingYearRepository,
            EvaluationDesigns designs,
            EvaluationDesignFormatter designFormatter,
            MessageSource messages,
            JsonMapper json) {
        this.operatingYearRepository = operatingYearRepository;
        this.designs = designs;
        this.designFormatter = designFormatter;
        this.messages = messages;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        OperatingYear operatingYear = operatingYearRepository.get(UUID.fromString(task.businessKey()));
        String design = designs.last(operatingYear.initiative())
                .map(designFormatter::format)
                .orElseGet(
                        () -> messages.getMessage("operation.design.missing", null, LocaleContextHolder.getLocale()));
        return FormPrefill.of(json.createObjectNode().put("design", design).put("goal", operatingYear.goal()));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, EvaluateYearForm form) {
        return Map.of();
    }
}
