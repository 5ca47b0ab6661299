package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Checks that a mail contains no raw technical values, such as ids, ISO dates, message keys or placeholders.
 * {@link RecordingMailSender} applies it to every mail of every test.
 */
final class ReadableMail {

    private static final Pattern ADDRESS = Pattern.compile("https?://\\S+|\\S+@\\S+");

    /** Test data make their names unique with an id. */
    private static final Pattern UNIQUE_NAME =
            Pattern.compile("(?<=\\p{L}[ -])\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final Map<String, String> RAW = Map.of(
            "a timestamp or an ISO date", "\\d{4}-\\d{2}-\\d{2}(?![\\w-])|\\d{2}T\\d{2}:\\d{2}",
            "an id", "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}",
            "a message key",
                    "\\?\\?|\\b(notification|identity|actor|business|council|problem|status|team|privacy)\\.[a-zA-Z-]+\\.[a-zA-Z]",
            "a placeholder", "\\{\\w+}",
            "a constant", "\\b[A-Z]+_[A-Z_]+\\b",
            "a missing value", "\\bnull\\b|Optional\\[");

    private ReadableMail() {}

    static void check(Mail mail) {
        String text = mail.subject() + "\n" + mail.plain() + "\n" + mail.html().replaceAll("(?s)<[^>]*>", " ");
        String prose = UNIQUE_NAME.matcher(ADDRESS.matcher(text).replaceAll("")).replaceAll("");
        RAW.forEach((what, pattern) -> assertThat(prose)
                .as("%s in a mail of kind %s", what, mail.kind())
                .doesNotContainPattern(pattern));
    }
}
