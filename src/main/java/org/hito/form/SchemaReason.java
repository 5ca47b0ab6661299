package org.hito.form;

import java.util.List;
import java.util.Locale;
import org.hito.platform.MessageBundles;
import org.springframework.context.MessageSourceResolvable;

/** A localisable message, from {@link #BUNDLE}, that says why a form definition is invalid. */
public record SchemaReason(String key, List<Object> arguments) implements MessageSourceResolvable {

    public static final String BUNDLE = "i18n/form";

    static SchemaReason of(String key, Object... arguments) {
        return new SchemaReason(key, List.of(arguments));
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
