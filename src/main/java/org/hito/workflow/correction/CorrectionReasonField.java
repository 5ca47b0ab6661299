package org.hito.workflow.correction;

import org.hito.form.FormSchema.ExtraQuestion;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** The extra form field for the reason of a correction. It is not stored with the form's answers. */
@Component
public class CorrectionReasonField {

    private static final String KEY = "correctionGrounds";

    private final MessageSource messages;

    CorrectionReasonField(MessageSource messages) {
        this.messages = messages;
    }

    public TaskForms.PreparedForm addTo(TaskForms.PreparedForm preparedForm, boolean required) {
        String help = text(required ? "help" : "help-optional");
        return preparedForm.withQuestion(new ExtraQuestion(KEY, text("part"), text("label"), help, required));
    }

    /** Removes the reason from the answers and returns it. An optional reason that was left empty becomes a standard sentence. */
    public String extract(ObjectNode answers) {
        String reason = answers.path(KEY).asString("");
        answers.remove(KEY);
        return reason.isBlank() ? text("no-reason") : reason;
    }

    private String text(String key) {
        return messages.getMessage("inbox.correction." + key, null, LocaleContextHolder.getLocale());
    }
}
