package org.hito.council.rule;

import java.util.List;
import java.util.Locale;
import org.springframework.context.MessageSource;

/**
 * A sentence that explains a rule or a result, such as the count of a council vote. It is stored as a message key and
 * arguments, so that pages, the audit log and minutes show the same sentence in any language.
 */
public record RuleMessage(String key, List<Object> arguments) {

    public RuleMessage {
        arguments = List.copyOf(arguments);
    }

    public static RuleMessage of(String key, Object... arguments) {
        return new RuleMessage(key, List.of(arguments));
    }

    public String in(MessageSource texts, Locale locale) {
        return texts.getMessage(key, arguments.toArray(), locale);
    }
}
