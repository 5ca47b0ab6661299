package org.hito.workflow.validation;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.jspecify.annotations.Nullable;

/** An input cell of a decision table, in a closed subset of FEEL: constants, comparisons, ranges, lists of these, and {@code not(...)}. */
final class FeelCell {

    private static final int MAX_LENGTH = 20_000;
    private static final String TEXT = "\"[^\"\\\\{\\p{Cntrl}]{0,500}\"";
    private static final String NUMBER = "-?\\d{1,18}(?:\\.\\d{1,9})?";
    private static final String DATE = "date and time\\(\"\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\"\\)";
    private static final Pattern TOKEN =
            Pattern.compile(String.join("|", DATE, TEXT, NUMBER, "not\\(", "[<>]=", "\\.\\.", "\\w+", "\\S"));

    private final Kind kind;
    private final List<Object> constants = new ArrayList<>();
    private final List<Predicate<@Nullable Object>> alternatives = new ArrayList<>();
    private final boolean negated;
    private boolean comparesOrder;

    private FeelCell(String text, Kind kind) {
        this.kind = kind;
        Deque<String> tokens = new ArrayDeque<>();
        TOKEN.matcher(text).results().forEach(it -> tokens.add(it.group()));
        this.negated = accept(tokens, "not(");
        if (isWildcard(text)) {
            alternatives.add(value -> true);
            return;
        }
        do {
            alternatives.add(alternative(tokens));
        } while (accept(tokens, ","));
        require(!negated || accept(tokens, ")"));
        require(tokens.isEmpty());
    }

    /** Empty if the text is outside the grammar, or has a constant of another kind. */
    static Optional<FeelCell> parse(String text, Kind kind) {
        try {
            require(text.length() <= MAX_LENGTH);
            return Optional.of(new FeelCell(text, kind));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    static boolean isWildcard(String text) {
        return text.isEmpty() || text.equals("-");
    }

    /** A single constant as a Boolean, BigDecimal, LocalDateTime or String. Empty if the text is anything else. */
    static Optional<Object> constant(String text, Kind kind) {
        Optional<String> cell = Optional.of(text);
        try {
            return switch (kind) {
                case BOOLEAN -> cell.filter(it -> it.matches("true|false")).map(Boolean::valueOf);
                case NUMBER -> cell.filter(it -> it.matches(NUMBER)).map(BigDecimal::new);
                case DATE -> cell.filter(it -> it.matches(DATE)).map(it -> LocalDateTime.parse(unquote(it)));
                case CHOICE, TEXT -> cell.filter(it -> it.matches(TEXT)).map(FeelCell::unquote);
            };
        } catch (DateTimeParseException impossibleDate) {
            return Optional.empty();
        }
    }

    List<Object> constants() {
        return constants;
    }

    boolean matches(@Nullable Object value) {
        // In FEEL, an empty value is neither less than a number nor "not less".
        if (value == null && negated && comparesOrder) {
            return false;
        }
        return negated != alternatives.stream().anyMatch(it -> it.test(value));
    }

    private Predicate<@Nullable Object> alternative(Deque<String> tokens) {
        String first = next(tokens);
        return switch (first) {
            case "null" -> value -> value == null;
            case "<", "<=", ">", ">=" -> comparison(first, next(tokens));
            case "[", "]", "(" -> {
                Predicate<@Nullable Object> from = comparison(first.equals("[") ? ">=" : ">", next(tokens));
                require(accept(tokens, ".."));
                String end = next(tokens);
                String bracket = next(tokens);
                require(List.of("]", "[", ")").contains(bracket));
                yield from.and(comparison(bracket.equals("]") ? "<=" : "<", end));
            }
            default -> comparison("=", first);
        };
    }

    @SuppressWarnings("unchecked") // All values of one kind have the same comparable class.
    private Predicate<@Nullable Object> comparison(String operator, String text) {
        require(operator.equals("=") || kind == Kind.NUMBER || kind == Kind.DATE);
        Object constant = constant(text, kind).orElseThrow(IllegalArgumentException::new);
        constants.add(constant);
        comparesOrder |= !operator.equals("=");
        return value -> {
            if (value == null) {
                return false;
            }
            int order = ((Comparable<Object>) value).compareTo(constant);
            return order == 0 ? operator.endsWith("=") : operator.startsWith(order < 0 ? "<" : ">");
        };
    }

    private static String unquote(String text) {
        return text.substring(text.indexOf('"') + 1, text.lastIndexOf('"'));
    }

    private static boolean accept(Deque<String> tokens, String expected) {
        return expected.equals(tokens.peek()) && tokens.remove(expected);
    }

    private static String next(Deque<String> tokens) {
        require(!tokens.isEmpty());
        return tokens.pop();
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new IllegalArgumentException();
        }
    }
}
