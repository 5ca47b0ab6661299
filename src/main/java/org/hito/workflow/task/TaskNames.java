package org.hito.workflow.task;

import java.util.Locale;
import java.util.Optional;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.engine.Models;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** What a task is called, in the reader's language: the label in its model, and which step it is about where that has no name of its own. */
@Component
public class TaskNames {

    private final Models models;
    private final DeployedForms forms;
    private final FormTextSource texts;

    TaskNames(Models models, DeployedForms forms, FormTextSource texts) {
        this.models = models;
        this.forms = forms;
        this.texts = texts;
    }

    public String of(TaskRow row) {
        Locale locale = LocaleContextHolder.getLocale();
        String label = models.label(row.process(), row.processDefinition(), row.element(), locale);
        return step(row).map(it -> label + ": " + it).orElse(label);
    }

    /** The step that a task is about where its own name does not say it. */
    Optional<String> step(TaskRow row) {
        return row.form().equals(row.kebab())
                ? Optional.empty()
                : Optional.of(title(row, LocaleContextHolder.getLocale()));
    }

    private String title(TaskRow row, Locale locale) {
        DeployedForm form = forms.of(row.processDefinition(), row.form());
        return form.schema().localised(texts.of(form, locale)).title();
    }
}
