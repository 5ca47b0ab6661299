package org.hito.request;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.form.FormField;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Finds for how much requests ask. A chamber designs its own forms, so the amount comes with the label of its field. */
@Component
class RequestAmounts {

    /** @param currency empty if the form does not say */
    record RequestedAmount(BigDecimal value, String currency, String label) {}

    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;

    RequestAmounts(FormEntries entries, DeployedForms forms, FormTextSource texts) {
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
    }

    /** Requests without a number are left out. The caller checks that the user reads all their steps. */
    Map<UUID, RequestedAmount> of(List<Request> requests) {
        Map<UUID, RequestedAmount> amounts = new HashMap<>();
        entries.about(requests.stream().map(it -> it.id().toString()).toList())
                .forEach((key, steps) -> largest(steps).ifPresent(it -> amounts.put(UUID.fromString(key), it)));
        return amounts;
    }

    /** Among the latest answers to each field. One with a currency comes before any other number. */
    private Optional<RequestedAmount> largest(List<FormEntry> steps) {
        Map<String, RequestedAmount> latest = new TreeMap<>();
        steps.stream().filter(FormEntry::isOwnStep).forEach(step -> {
            DeployedForms.DeployedForm form = forms.in(step.deployment(), step.form());
            collect(
                    form.schema()
                            .localised(texts.of(form, LocaleContextHolder.getLocale()))
                            .fields(),
                    step.data(),
                    latest);
        });
        return latest.values().stream()
                .max(Comparator.comparing((RequestedAmount it) -> !it.currency.isEmpty())
                        .thenComparing(RequestedAmount::value));
    }

    private static void collect(List<FormField> fields, JsonNode answers, Map<String, RequestedAmount> latest) {
        for (FormField field : FormField.flatten(fields)) {
            JsonNode answer = answers.path(field.key());
            if (answer.isNumber()) {
                latest.put(
                        field.path(),
                        new RequestedAmount(answer.decimalValue(), field.currencyIn(answers), field.label()));
            } else if (answer.isObject()) {
                collect(field.children(), answer, latest);
            }
        }
    }
}
