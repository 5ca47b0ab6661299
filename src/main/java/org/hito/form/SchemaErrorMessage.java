package org.hito.form;

import java.util.List;
import java.util.Locale;
import org.hito.platform.i18n.MessageBundles;
import org.springframework.context.MessageSourceResolvable;

/** A localisable message, from {@link #BUNDLE}, that says why a form definition is invalid. */
public record SchemaErrorMessage(String key, List<Object> arguments) implements MessageSourceResolvable {

    public static final String BUNDLE = "i18n/form";

    static SchemaErrorMessage of(String key, Object... arguments) {
        return new SchemaErrorMessage(key, List.of(arguments));
    }

    @Override
    public String[] getCodes() {
        return new String[] {"form-check." + key};
    }

    @Override
    public Object[] getArguments() {
        return arguments.toArray();
    }

    /** For logs and exceptions. */
    String english() {
        return MessageBundles.of(BUNDLE).getMessage(this, Locale.ENGLISH);
    }
}
