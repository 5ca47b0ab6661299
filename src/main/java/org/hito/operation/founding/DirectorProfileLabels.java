package org.hito.operation.founding;

import java.util.List;
import java.util.Locale;
import org.hito.form.FormOption;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.task.FormTextSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Translates the codes of a director's qualifications into the labels that the appointment form uses for them. */
@Component
class DirectorProfileLabels {

    private static final String FORM = "appoint-director";

    private final DeployedForms forms;
    private final FormTextSource texts;

    DirectorProfileLabels(DeployedForms forms, FormTextSource texts) {
        this.forms = forms;
        this.texts = texts;
    }

    List<String> of(List<String> profile) {
        Locale locale = LocaleContextHolder.getLocale();
        DeployedForm form = forms.latest(FORM);
        return form.schema().localised(texts.of(form, locale)).field("profile").stream()
                .flatMap(it -> it.options().stream())
                .filter(it -> profile.contains(it.value()))
                .map(FormOption::label)
                .toList();
    }
}
