package org.hito.form;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.springframework.context.MessageSource;

/**
 * A validation error on one form field.
 *
 * @param field the dotted path, with rows as {@code [n]} from zero
 * @param code required, type, min, max, minLength, maxLength, pattern, option, unknown, readonly, hidden or document
 * @param args the message's arguments: the field's {@code kind}, {@code limit}, {@code actual}, {@code example}
 */
public record FieldError(String field, String code, Map<String, Object> args) {
    /** The latest date that any form or command accepts. */
    public static final LocalDate LAST_DATE = LocalDate.of(2199, 12, 31);

    /** Marks an error that is not a typing mistake: a rule of the method forbids the action. */
    private static final String RULE = "rule";

    public FieldError {
        args = Map.copyOf(args);
    }

    /** Creates an error for an answer that a rule of the method forbids. */
    public static FieldError byRule(String field, String kind) {
        return new FieldError(field, "option", Map.of("kind", kind)).byRule();
    }

    /** Returns a copy marked as a rejection by a rule of the method. Such rejections are logged. */
    public FieldError byRule() {
        Map<String, Object> more = new HashMap<>(args);
        more.put(RULE, true);
        return new FieldError(field, code, more);
    }

    /** Whether a rule of the method caused the error, and not merely invalid input. */
    public boolean isByRule() {
        return args.containsKey(RULE);
    }

    /** Returns the message key for this kind of error. */
    public String messageKey() {
        return "form.error." + code + (args.containsKey("kind") ? "." + args.get("kind") : "");
    }

    /** Creates an error that the caller detected itself, such as {@code document}. */
    public static FieldError of(String field, String code) {
        return new FieldError(field, code, Map.of());
    }

    /** Creates an error for a date that is too early. */
    public static FieldError notBefore(String field, LocalDate first) {
        return new FieldError(field, "min", Map.of("kind", "date", "limit", first.toString()));
    }

    /** Creates an error for a date that is too late. */
    public static FieldError notAfter(String field, LocalDate last) {
        return new FieldError(field, "max", Map.of("kind", "date", "limit", last.toString()));
    }

    /** Returns the message that explains how to fix the error, in the user's language. */
    public String message(MessageSource messages, Locale locale) {
        return ErrorMessages.of(this, messages, locale);
    }
}
