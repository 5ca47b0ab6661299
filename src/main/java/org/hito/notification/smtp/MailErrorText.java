package org.hito.notification.smtp;

import java.util.regex.Pattern;

/** Formats errors for logs and pages: without mail addresses, on one line and limited in length. */
public final class MailErrorText {

    private static final Pattern ADDRESS = Pattern.compile("[^\\s<>()\"',;:]+@[^\\s<>()\"',;:]+");
    private static final int LONGEST = 300;

    private MailErrorText() {}

    /** Describes the root cause, which is the most informative. */
    public static String cause(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && cause.getCause() != cause) {
            cause = cause.getCause();
        }
        return text(cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage()));
    }

    public static String text(String text) {
        String line =
                ADDRESS.matcher(text).replaceAll("…@…").replaceAll("\\s+", " ").strip();
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST - 1) + "…";
    }
}
