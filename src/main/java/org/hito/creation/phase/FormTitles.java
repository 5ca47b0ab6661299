package org.hito.creation.phase;

import org.hito.form.FormSchema;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Loads the title and schema of a form in the version that was filled in, in the user's language. */
@Component
public class FormTitles {

    private final DeployedForms forms;
    private final FormTextSource texts;

    FormTitles(DeployedForms forms, FormTextSource texts) {
        this.forms = forms;
        this.texts = texts;
    }

    public String of(FormEntry entry) {
        return schema(entry.deployment(), entry.form()).title();
    }

    public FormSchema schema(String deployment, String form) {
        DeployedForms.DeployedForm deployed = forms.in(deployment, form);
        return deployed.schema().localised(texts.of(deployed, LocaleContextHolder.getLocale()));
    }
}
