package org.hito.workflow.task;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.hito.form.FormTexts;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.engine.DeployedTexts;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Provides a form's texts in the user's language. Spanish is in the form itself, and translations are in
 * {@code i18n/forms_*}.
 */
@Component
public class FormTextSource {

    private final DeployedTexts texts;
    private final MessageSource messages;

    FormTextSource(DeployedTexts texts, MessageSource messages) {
        this.texts = texts;
        this.messages = messages;
    }

    /** The texts as of the form's own deployment. */
    public FormTexts of(DeployedForm form, Locale locale) {
        return in(form.module(), key -> texts.find(form.deployment(), key, locale));
    }

    /** Today's texts of the forms in a folder below {@code forms/}. */
    public FormTexts of(String module, Locale locale) {
        return in(
                module, key -> locale.getLanguage().equals("es") ? null : messages.getMessage(key, null, null, locale));
    }

    private static FormTexts in(String module, Function<String, @Nullable String> lookup) {
        return key -> Optional.ofNullable(lookup.apply(key.startsWith(module + ".") ? key : module + "." + key));
    }
}
