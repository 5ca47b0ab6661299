package org.hito.operation.year.process;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.SustainabilityFactor;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ReadYear;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the yearly task that rates the factors that keep an initiative going, such as trust. It prefills their names
 * and last year's ratings; the answers are stored as entered.
 */
@Component
class ReviewFactorsHandler implements FormHandler<ReviewFactorsForm> {

    private final OperatingYearRepository operatingYearRepository;
    private final ReadYear read;
    private final MessageSource messages;
    private final JsonMapper json;

    ReviewFactorsHandler(
            OperatingYearRepository operatingYearRepository, ReadYear read, MessageSource messages, JsonMapper json) {
        this.operatingYearRepository = operatingYearRepository;
        this.read = read;
        this.messages = messages;
        this.json = json;
    }

    /** Shows last year's rating beside each factor, so that changes are visible. */
    @Override
    public FormPrefill prefill(TaskFacts task) {
        List<YearView.FactorRating> before = operatingYearRepository
                .before(operatingYearRepository.get(UUID.fromString(task.businessKey())))
                .map(read::factors)
                .orElse(List.of());
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("factors");
        for (SustainabilityFactor sustainabilityFactor : SustainabilityFactor.values()) {
            ObjectNode row = rows.addObject().put("factor", text("operation.factor." + sustainabilityFactor));
            before.stream()
                    .filter(it -> it.factor() == sustainabilityFactor)
                    .findFirst()
                    .ifPresent(it -> row.put("before", text("operation.rating." + it.rating()) + ": " + it.evidence()));
        }
        return before.isEmpty()
                ? new FormPrefill(data, Map.of(), Map.of("factors.before", "=true"))
                : FormPrefill.of(data);
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ReviewFactorsForm form) {
        return Map.of();
    }
}
