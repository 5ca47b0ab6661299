package org.hito.notification.smtp;

import java.util.regex.Pattern;

/** Formats errors for logs and pages: without mail addresses, on one line and limited in length. */
public final class MailErrorText {

    private static final Pattern ADDRESS = Pattern.compile("[^\\s<>()\"',;:]+@[^\\s<>()\"',;:]+");
    private static final Pattern SMTP_REPLY = Pattern.compile("[45]\\d\\d[ -]");
    private static final int LONGEST = 300;

    private MailErrorText() {}

    /** Describes the root cause, which is the most informative. */
    public static String cause(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && cause.getCause() != cause) {
            cause = cause.getCause();
        }
        String message = cause.getMessage();
        // Jakarta Mail's class names can mislead: a busy server's reply is an AuthenticationFailedException.
        if (message != null && SMTP_REPLY.matcher(message).lookingAt()) {
            return text(message);
        }
        return text(cause.getClass().getSimpleName() + (message == null ? "" : ": " + message));
    }

    public static String text(String text) {
        String line =
                ADDRESS.matcher(text).replaceAll("…@…").replaceAll("\\s+", " ").strip();
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST - 1) + "…";
    }
}
