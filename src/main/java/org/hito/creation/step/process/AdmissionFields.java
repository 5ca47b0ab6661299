package org.hito.creation.step.process;

import java.util.List;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Keeps a list from calling a field optional if a firm is not admitted without it, in any version of the form. */
@Component
record AdmissionFields(MessageSource messages) {

    FormSchema marked(FormSchema form, String list) {
        String needed = messages.getMessage("actor.list.needed", null, LocaleContextHolder.getLocale());
        FormSchema marked = form;
        for (String path : List.of(list + ".municipality", list + ".chainLink")) {
            FormField field = form.field(path).filter(FormField::optional).orElse(null);
            if (field != null) {
                marked = marked.conditionallyRequiring(path).withHelp(path, (field.help() + " " + needed).strip());
            }
        }
        return marked;
    }
}
