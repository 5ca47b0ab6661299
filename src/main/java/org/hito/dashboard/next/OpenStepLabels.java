package org.hito.dashboard.next;

import java.util.List;
import org.hito.dashboard.next.OpenWithoutTask.Left;
import org.hito.workflow.engine.Models;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Names what is open without a task, in the reader's language. */
@Component
public class OpenStepLabels {

    private final Models models;
    private final MessageSource messages;

    OpenStepLabels(Models models, MessageSource messages) {
        this.models = models;
        this.messages = messages;
    }

    public String step(Left left) {
        return left.definition() == null || left.element() == null
                ? text("portfolio.left.step." + left.kind())
                : models.labelIn(left.definition(), left.element(), LocaleContextHolder.getLocale());
    }

    /** What is shown in place of people. Empty unless the step waits for an external system. */
    public List<String> systems(Left left) {
        return left.kind() == OpenWithoutTask.Kind.EXTERNAL ? List.of(text("external-task.worker")) : List.of();
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
