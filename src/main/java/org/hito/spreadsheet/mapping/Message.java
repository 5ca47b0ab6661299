package org.hito.spreadsheet.mapping;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/** A text that is translated only when it is shown, so that it can be stored and built without a locale. */
public record Message(String key, List<Message> arguments, boolean literal) {

    /** @param arguments other messages, or values that are printed as they are */
    public static Message of(String key, Object... arguments) {
        return new Message(
                key,
                Stream.of(arguments)
                        .map(it -> it instanceof Message message ? message : text(it.toString()))
                        .toList(),
                false);
    }

    /** The label of a constant, such as {@code ActorKind.FIRM}. */
    public static Message of(Enum<?> constant) {
        return of(constant.getDeclaringClass().getSimpleName() + "." + constant.name());
    }

    /** A text that needs no translation, such as a name. */
    public static Message text(String text) {
        return new Message(text, List.of(), true);
    }

    /** The text in the language of the current request. */
    public String in(MessageSource texts) {
        return literal
                ? key
                : texts.getMessage(
                        key, arguments.stream().map(it -> it.in(texts)).toArray(), LocaleContextHolder.getLocale());
    }
}
