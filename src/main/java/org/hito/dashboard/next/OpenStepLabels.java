package org.hito.dashboard.next;

import java.util.List;
import org.hito.dashboard.next.OpenItemFinder.OpenItem;
import org.hito.workflow.engine.Models;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the localised label of a stalled step, which is open but has no workflow task. */
@Component
public class OpenStepLabels {

    private final Models models;
    private final MessageSource messages;

    OpenStepLabels(Models models, MessageSource messages) {
        this.models = models;
        this.messages = messages;
    }

    public String step(OpenItem openItem) {
        return openItem.definition() == null || openItem.element() == null
                ? text("portfolio.left.step." + openItem.kind())
                : models.labelIn(openItem.definition(), openItem.element(), LocaleContextHolder.getLocale());
    }

    /** What is shown in place of people. Empty unless the step waits for an external system. */
    public List<String> systems(OpenItem openItem) {
        return openItem.kind() == OpenItemFinder.Kind.EXTERNAL ? List.of(text("external-task.worker")) : List.of();
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
