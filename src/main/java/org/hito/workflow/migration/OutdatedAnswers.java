package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.form.FormField;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.logic.ProcessAnswers;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.validation.CustomVariables;
import org.hito.workflow.validation.CustomVariables.Variable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Finds, during a process migration, the stored form answers that the new BPMN model reads but cannot use, because the
 * type or the options of their field have changed.
 */
@Component
class OutdatedAnswers {

    /** @param question its label in the current language */
    record OutdatedAnswer(String form, String question) {}

    private final ProcessAnswers answers;
    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;

    OutdatedAnswers(ProcessAnswers answers, FormEntries entries, DeployedForms forms, FormTextSource texts) {
        this.answers = answers;
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
    }

    /** @param businessKey the record that the process is about */
    List<OutdatedAnswer> of(String definition, String businessKey, UUID initiative) {
        CustomVariables read = answers.variables(definition);
        List<OutdatedAnswer> outdated = new ArrayList<>();
        read.answers()
                .forEach((form, variables) -> entries.newestAbout(businessKey, form)
                        .ifPresent(entry -> outdated.addAll(in(entry, variables, definition))));
        for (String name : read.names()) {
            for (CustomVariables.Source source : read.sources(name)) {
                entries.newestAbout(source.ofInitiative() ? initiative.toString() : businessKey, source.form())
                        .ifPresent(entry -> outdated.addAll(in(entry, read.named(name), definition)));
            }
        }
        return outdated;
    }

    private List<OutdatedAnswer> in(FormEntry entry, List<Variable> read, String definition) {
        return read.stream()
                .filter(it -> !fits(entry.data().path(it.name()), it))
                .map(it -> new OutdatedAnswer(entry.form(), label(definition, entry.form(), it.name())))
                .toList();
    }

    /** A question that was never asked has no answer, which conditions can read. */
    private static boolean fits(JsonNode answer, Variable variable) {
        if (answer.isMissingNode() || answer.isNull()) {
            return true;
        }
        return switch (variable.kind()) {
            case BOOLEAN -> answer.isBoolean();
            case NUMBER -> answer.isNumber();
            case CHOICE -> answer.isString() && variable.values().contains(answer.stringValue());
            case DATE -> answer.isString() && answer.stringValue().matches("\\d{4}-\\d{2}-\\d{2}");
            case TEXT -> answer.isString();
        };
    }

    private String label(String definition, String formId, String key) {
        DeployedForms.DeployedForm form = forms.of(definition, formId);
        return form.schema()
                .localised(texts.of(form, LocaleContextHolder.getLocale()))
                .field(key)
                .map(FormField::label)
                .orElse(key);
    }
}
