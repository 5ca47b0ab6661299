package org.hito.results.design;

import java.util.ArrayList;
import java.util.List;
import org.hito.results.indicator.IndicatorSubject;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Formats an evaluation design as lines of text, for display before an evaluation. */
@Component
public class EvaluationDesignFormatter {

    private final MessageSource messages;

    EvaluationDesignFormatter(MessageSource messages) {
        this.messages = messages;
    }

    public String format(EvaluationDesign design) {
        List<String> lines = new ArrayList<>();
        for (IndicatorSubject subject : IndicatorSubject.values()) {
            EvaluationDesignPart part = design.of(subject);
            lines.add(text("IndicatorSubject." + subject) + ": " + part.what());
            lines.add(line("criteria", part.criteria()));
            lines.add(line("baseline", part.baseline()));
            lines.add(line("level", text("results.design.level." + part.level())));
            if (part.unintended() != null) {
                lines.add(line("unintended", part.unintended()));
            }
            lines.add("");
        }
        return String.join("\n", lines).strip();
    }

    private String line(String key, String value) {
        return "• " + text("results.design." + key) + ": " + value;
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
