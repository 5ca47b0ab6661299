package org.hito.operation.year.process;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.operation.year.Factor;
import org.hito.operation.year.ReadYear;
import org.hito.operation.year.YearView;
import org.hito.operation.year.Years;
import org.hito.workflow.task.FormHandler;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.TaskFacts;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prefills the factors' names. The review is stored as entered. */
@Component
class ReviewFactorsHandler implements FormHandler<ReviewFactorsForm> {

    private final Years years;
    private final ReadYear read;
    private final MessageSource messages;
    private final JsonMapper json;

    ReviewFactorsHandler(Years years, ReadYear read, MessageSource messages, JsonMapper json) {
        this.years = years;
        this.read = read;
        this.messages = messages;
        this.json = json;
    }

    /** Shows last year's rating beside each factor, so that changes are visible. */
    @Override
    public FormPrefill prefill(TaskFacts task) {
        List<YearView.Rated> before = years.before(years.get(UUID.fromString(task.businessKey())))
                .map(read::factors)
                .orElse(List.of());
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("factors");
        for (Factor factor : Factor.values()) {
            ObjectNode row = rows.addObject().put("factor", text("operation.factor." + factor));
            before.stream()
                    .filter(it -> it.factor() == factor)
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
