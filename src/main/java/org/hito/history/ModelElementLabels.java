package org.hito.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.ShippedModels;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Replaces the ids of diagram elements and decision table rows in audit entries with the labels that users see. */
@Component
class ModelElementLabels {

    private static final Pattern VERSION = Pattern.compile("(.+):(\\d{1,9})");

    private final Models models;
    private final Decisions decisions;
    private final MessageSource messages;

    ModelElementLabels(Models models, Decisions decisions, MessageSource messages) {
        this.models = models;
        this.decisions = decisions;
        this.messages = messages;
    }

    /** @param reference form, model or table of the entry, with its version */
    Map<String, @Nullable Object> in(Map<String, @Nullable Object> data, @Nullable String reference) {
        Map<String, @Nullable Object> labelled = new HashMap<>(data);
        if (data.get("element") instanceof String element) {
            String step = step(data.get("process"), element);
            labelled.put("element", step);
            if (step != null && data.get("definition") instanceof String id && !ShippedModels.hasForm(id)) {
                labelled.put("definition", step);
            }
        }
        Matcher table = VERSION.matcher(String.valueOf(reference));
        if (data.get("rules") instanceof List<?> rules && table.matches()) {
            List<String> rows = decisions.rules(table.group(1), Integer.parseInt(table.group(2))).stream()
                    .map(Decisions.Rule::id)
                    .toList();
            labelled.put("rules", rules.stream().map(it -> row(rows, it)).toList());
        }
        return labelled;
    }

    /**
     * Returns null if no diagram has the element any more.
     *
     * @param process the step's process; entries of failed steps do not name it
     */
    private @Nullable String step(@Nullable Object process, String element) {
        List<String> processes = process instanceof String told ? List.of(told) : models.processes();
        return processes.stream()
                .map(it -> models.label(it, element, LocaleContextHolder.getLocale()))
                .filter(it -> !it.equals(element))
                .findFirst()
                .orElse(null);
    }

    /** By its number, as Camunda Modeler shows it. */
    private String row(List<String> rows, Object id) {
        int number = rows.indexOf(String.valueOf(id)) + 1;
        return number == 0
                ? String.valueOf(id)
                : messages.getMessage("portfolio.entry.row", new Object[] {number}, LocaleContextHolder.getLocale());
    }
}
