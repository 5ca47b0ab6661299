package org.hito.modelling.comparison;

import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes conditions, table cells and durations in plain language. Anything that it does not recognise stays as it was
 * written.
 */
final class ExpressionWording {

    private static final Pattern TOKEN = Pattern.compile("'[^']*'|\"[^\"]*\"|[\\p{L}\\w.]+|[<>=!]=|&&|\\|\\||\\S");

    private static final Pattern THRESHOLD = Pattern.compile("([<>]=?)\\s*(-?[\\d.]+)");

    private static final Pattern LARGE_NUMBER = Pattern.compile("\\d{5,18}");

    private static final Pattern DURATION = Pattern.compile("P(?:(\\d{1,6})([DWMY])|T(\\d{1,6})([HM]))");

    private static final Pattern CYCLE = Pattern.compile("R(\\d{0,6})/(P\\w+)");

    private static final Map<String, String> OPERATORS = Map.of(
            "==", "eq", "=", "eq", "!=", "ne", "<", "lt", "<=", "le", ">", "gt", ">=", "ge", "&&", "and", "||", "or",
            "!", "not");

    private final Wording wording;

    ExpressionWording(Wording wording) {
        this.wording = wording;
    }

    /** @param labels the labels of questions by {@code key}, and of their options by {@code key.VALUE} */
    String condition(String expression, Map<String, String> labels) {
        String body = expression.replaceFirst("(?s)^[$#]\\{(.*)}$|^=(.*)", "$1$2");
        List<String> words = new ArrayList<>();
        String question = "";
        for (String token :
                TOKEN.matcher(body).results().map(MatchResult::group).toList()) {
            if (labels.containsKey(token)) {
                question = token;
                words.add(wording.quote(labels.get(token)));
            } else if (token.length() > 1 && (token.startsWith("'") || token.startsWith("\""))) {
                String constant = token.substring(1, token.length() - 1);
                words.add(wording.quote(labels.getOrDefault(question + "." + constant, constant)));
            } else {
                words.add(wording.textOr("operator." + OPERATORS.getOrDefault(token, token), constant(token)));
            }
        }
        String text = String.join(" ", words).replace("( ", "(").replace(" )", ")");
        return words.size() == 1 ? wording.text("is-true", text) : text;
    }

    private String constant(String token) {
        return LARGE_NUMBER.matcher(token).matches()
                ? NumberFormat.getIntegerInstance(wording.language()).format(Long.parseLong(token))
                : wording.value(token);
    }

    String cell(String cell) {
        Matcher threshold = THRESHOLD.matcher(cell);
        if (threshold.matches()) {
            return wording.text("operator." + OPERATORS.get(threshold.group(1))) + " " + threshold.group(2);
        }
        return wording.value(cell);
    }

    String dueDate(String duration) {
        Matcher days = DURATION.matcher(duration);
        return days.matches() && "D".equals(days.group(2))
                ? wording.text("working-days", Integer.valueOf(days.group(1)))
                : duration(duration);
    }

    String duration(String duration) {
        Matcher parts = DURATION.matcher(duration);
        if (!parts.matches()) {
            return duration;
        }
        return parts.group(1) != null
                ? wording.text("duration." + parts.group(2), Integer.valueOf(parts.group(1)))
                : wording.text("duration.T" + parts.group(4), Integer.valueOf(parts.group(3)));
    }

    String cycle(String cycle) {
        Matcher parts = CYCLE.matcher(cycle);
        if (!parts.matches()) {
            return cycle;
        }
        return parts.group(1).isEmpty()
                ? wording.text("cycle.endless", duration(parts.group(2)))
                : wording.text("cycle", duration(parts.group(2)), Integer.valueOf(parts.group(1)));
    }
}
