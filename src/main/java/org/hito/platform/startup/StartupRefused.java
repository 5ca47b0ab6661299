package org.hito.platform.startup;

import org.jspecify.annotations.Nullable;

/** Thrown if Hito cannot start for a known reason. The message is the complete explanation for the operator. */
public class StartupRefused extends RuntimeException {

    public StartupRefused(String sentence) {
        super(sentence);
    }

    public StartupRefused(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }
}
