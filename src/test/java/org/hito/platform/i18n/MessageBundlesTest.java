package org.hito.platform.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

class MessageBundlesTest {

    @Test
    void findsMessagesWhenTheClassLoaderOfTheThreadDoesNot() {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        String message;
        try {
            message = MessageBundles.of("i18n/workflow").getMessage("model-check.file-name", null, Locale.ENGLISH);
        } finally {
            thread.setContextClassLoader(original);
        }

        assertThat(message).startsWith("Hito does not read");
    }
}
