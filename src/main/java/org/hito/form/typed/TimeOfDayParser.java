package org.hito.form.typed;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a time of day as people type it: "9:15 pm", "21.15", "9 p. m.", "12 m". */
final class TimeOfDayParser {

    private static final Pattern HOUR =
            Pattern.compile("(\\d{1,2})(?:[:.,h]?([0-5]\\d))?(am|pm|m|h|hs|hrs|horas)?", Pattern.CASE_INSENSITIVE);

    private TimeOfDayParser() {}

    /** Returns the time in 24-hour format with two digits each; empty if it is not a time. */
    static Optional<String> read(String typed) {
        String text = typed.replaceAll("\\s", "").replaceAll("(?i)([apm])\\.", "$1");
        Matcher matcher = HOUR.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int hour = Integer.parseInt(matcher.group(1));
        String half = matcher.group(3) == null ? "" : matcher.group(3).toLowerCase(Locale.ROOT);
        if (hour > 23 || half.equals("m") && hour != 12 || half.equals("am") && hour > 12) {
            return Optional.empty();
        }
        if (half.equals("pm") && hour < 12) {
            hour += 12;
        } else if (half.equals("am") && hour == 12) {
            hour = 0;
        }
        String minute = matcher.group(2) == null ? "00" : matcher.group(2);
        return Optional.of("%02d:%s".formatted(hour, minute));
    }
}
