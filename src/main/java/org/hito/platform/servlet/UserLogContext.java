package org.hito.platform.servlet;

import org.slf4j.MDC;

/** Puts the signed-in user's name into the logging context (MDC) until the request ends. */
public final class UserLogContext {

    private static final String KEY = "person";

    private UserLogContext() {}

    /** Called after a session or token has been read. */
    public static void put(String username) {
        MDC.put(KEY, username);
    }

    public static void clear() {
        MDC.remove(KEY);
    }
}
