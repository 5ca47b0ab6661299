package org.hito.platform.i18n;

import org.springframework.context.MessageSource;
import org.springframework.context.support.ResourceBundleMessageSource;

/** Messages for code that also runs without an application context, such as the command line. */
public final class MessageBundles {

    private MessageBundles() {}

    public static MessageSource of(String... basenames) {
        ResourceBundleMessageSource source = new ResourceBundleMessageSource();
        // The default is the thread's class loader. A request thread's loader finds nothing once its server has
        // stopped.
        source.setBundleClassLoader(MessageBundles.class.getClassLoader());
        source.setBasenames(basenames);
        source.setDefaultEncoding("UTF-8");
        source.setFallbackToSystemLocale(false);
        return source;
    }
}
