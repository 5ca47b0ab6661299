package org.hito.creation.questionnaire;

import java.util.List;
import java.util.Locale;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.springframework.context.MessageSource;

/** The messages of a questionnaire in one language. */
record QuestionnaireTexts(MessageSource messages, Locale language) {

    String of(String key, Object... args) {
        return messages.getMessage(key, args, language);
    }

    /** The label of a question, which says if it is optional. */
    String label(FormField field, String title) {
        return field.optional() ? title + " " + of("form.optional") : title;
    }

    QuestionnaireExport.Field exported(FormField field) {
        return new QuestionnaireExport.Field(field.path(), field.label(), choices(field));
    }

    /** A question's choices. A checkbox is answered with yes or no. */
    List<FormOption> choices(FormField field) {
        return field.type() == FieldType.CHECKBOX
                ? List.of(new FormOption("true", of("form.yes")), new FormOption("false", of("form.no")))
                : field.options();
    }
}
