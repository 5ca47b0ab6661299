package org.hito.workflow.correction;

import org.hito.form.FormSchema.ExtraQuestion;
import org.hito.workflow.task.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** The extra form field for the reason of a correction. It is not stored with the form's answers. */
@Component
public class CorrectionGrounds {

    private static final String KEY = "correctionGrounds";

    private final MessageSource messages;

    CorrectionGrounds(MessageSource messages) {
        this.messages = messages;
    }

    public TaskForms.Handed askedIn(TaskForms.Handed handed) {
        return handed.asking(new ExtraQuestion(KEY, text("part"), text("label"), text("help")));
    }

    /** Removes the reason from the answers and returns it. */
    public static String taken(ObjectNode answers) {
        return answers.remove(KEY).asString();
    }

    private String text(String key) {
        return messages.getMessage("inbox.correction." + key, null, LocaleContextHolder.getLocale());
    }
}
