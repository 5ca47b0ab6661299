package org.hito.modelling.comparison;

import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.workflow.validation.RequestModel;

/**
 * Describes conditions, table cells and durations in plain language. Anything that it does not recognise stays as it was
 * written.
 */
final class ExpressionDescriber {

    private static final Pattern TOKEN = Pattern.compile("'[^']*'|\"[^\"]*\"|[\\p{L}\\w.]+|[<>=!]=|&&|\\|\\||\\S");

    private static final Pattern THRESHOLD = Pattern.compile("([<>]=?)\\s*(-?[\\d.]+)");

    private static final Pattern LARGE_NUMBER = Pattern.compile("\\d{5,18}");

    private static final Pattern DURATION = Pattern.compile("P(?:(\\d{1,6})([DWMY])|T(\\d{1,6})([HM]))");

    private static final Pattern CYCLE = Pattern.compile("R(\\d{0,6})/(P\\w+)");

    private static final Map<String, String> OPERATORS = Map.of(
            "==", "eq", "=", "eq", "!=", "ne", "<", "lt", "<=", "le", ">", "gt", ">=", "ge", "&&", "and", "||", "or",
            "!", "not");

    private final ComparisonTexts comparisonTexts;

    ExpressionDescriber(ComparisonTexts comparisonTexts) {
        this.comparisonTexts = comparisonTexts;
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
                words.add(comparisonTexts.quote(labels.get(token)));
            } else if (token.length() > 1 && (token.startsWith("'") || token.startsWith("\""))) {
                String constant = token.substring(1, token.length() - 1);
                words.add(comparisonTexts.quote(labels.getOrDefault(question + "." + constant, constant)));
            } else {
                words.add(comparisonTexts.textOr("operator." + OPERATORS.getOrDefault(token, token), constant(token)));
            }
        }
        String text = String.join(" ", words).replace("( ", "(").replace(" )", ")");
        boolean isStatement =
                Set.of(RequestModel.APPROVED, RequestModel.RETURNED).contains(body.strip());
        return words.size() == 1 && !isStatement ? comparisonTexts.text("is-true", text) : text;
    }

    private String constant(String token) {
        return LARGE_NUMBER.matcher(token).matches()
                ? NumberFormat.getIntegerInstance(comparisonTexts.language()).format(Long.parseLong(token))
                : comparisonTexts.value(token);
    }

    String cell(String cell) {
        Matcher threshold = THRESHOLD.matcher(cell);
        if (threshold.matches()) {
            return comparisonTexts.text("operator." + OPERATORS.get(threshold.group(1))) + " " + threshold.group(2);
        }
        return comparisonTexts.value(cell);
    }

    String dueDate(String duration) {
        Matcher days = DURATION.matcher(duration);
        return days.matches() && "D".equals(days.group(2))
                ? comparisonTexts.text("working-days", Integer.valueOf(days.group(1)))
                : duration(duration);
    }

    String duration(String duration) {
        Matcher parts = DURATION.matcher(duration);
        if (!parts.matches()) {
            return duration;
        }
        return parts.group(1) != null
                ? comparisonTexts.text("duration." + parts.group(2), Integer.valueOf(parts.group(1)))
                : comparisonTexts.text("duration.T" + parts.group(4), Integer.valueOf(parts.group(3)));
    }

    String cycle(String cycle) {
        Matcher parts = CYCLE.matcher(cycle);
        if (!parts.matches()) {
            return cycle;
        }
        return parts.group(1).isEmpty()
                ? comparisonTexts.text("cycle.endless", duration(parts.group(2)))
                : comparisonTexts.text("cycle", duration(parts.group(2)), Integer.valueOf(parts.group(1)));
    }
}
