package org.hito.form.typed;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a time of day as people type it: "9:15 pm", "21.15", "9 p. m.", "12 m". */
final class TypedHour {

    private static final Pattern HOUR =
            Pattern.compile("(\\d{1,2})(?:[:.,h]?([0-5]\\d))?(am|pm|m|h|hs|hrs|horas)?", Pattern.CASE_INSENSITIVE);

    private TypedHour() {}

    /** Returns the time in 24-hour format with two digits each; empty if it is not a time. */
    static Optional<String> read(String typed) {
        String text = typed.replaceAll("\\s", "").replaceAll("(?i)([apm])\\.", "$1");
        Matcher said = HOUR.matcher(text);
        if (!said.matches()) {
            return Optional.empty();
        }
        int hour = Integer.parseInt(said.group(1));
        String half = said.group(3) == null ? "" : said.group(3).toLowerCase(Locale.ROOT);
        if (hour > 23 || half.equals("m") && hour != 12 || half.equals("am") && hour > 12) {
            return Optional.empty();
        }
        if (half.equals("pm") && hour < 12) {
            hour += 12;
        } else if (half.equals("am") && hour == 12) {
            hour = 0;
        }
        String minute = said.group(2) == null ? "00" : said.group(2);
        return Optional.of("%02d:%s".formatted(hour, minute));
    }
}
