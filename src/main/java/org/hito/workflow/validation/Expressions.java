package org.hito.workflow.validation;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which expressions a chamber's BPMN model may contain: those in Hito's released models, and conditions in a
 * restricted grammar.
 */
final class Expressions {

    private static final int MAX_LENGTH = 500;
    /** The Modeler writes it with a number sign. */
    static final Pattern BUSINESS_KEY = Pattern.compile("[$#]\\{execution\\.processBusinessKey}");

    private static final Set<String> BUILT_IN =
            Set.of("initiativeId", "loopCounter", "nrOfInstances", "nrOfActiveInstances", "nrOfCompletedInstances");
    private static final Pattern EMBEDDED = Pattern.compile("[$#]\\{[^}]*}?");
    private static final Pattern WHOLE = Pattern.compile("[$#]\\{(.*)}", Pattern.DOTALL);
    private static final Pattern CONSTANT =
            Pattern.compile("'[^'{\\\\]*'|\"[^\"{\\\\]*\"|-?\\d+(?:\\.\\d+)?|(?:true|false|null)\\b");
    private static final Pattern TOKEN = Pattern.compile(CONSTANT.pattern() + "|\\w+|[=!<>]=|&&|\\|\\||\\S");

    private final Set<String> released;
    private final Set<String> standard;
    private final SortedSet<String> variables = new TreeSet<>();

    /** @param declared the variables that the model's own mappings and loops set */
    Expressions(Vocabulary vocabulary, Set<String> declared) {
        this.released = vocabulary.expressions();
        this.standard = vocabulary.variables();
        variables.addAll(standard);
        variables.addAll(declared);
        variables.removeIf(it -> it.endsWith("Delegate"));
    }

    /** Whether every expression in the text is permitted. A text without any is. */
    boolean permits(String text) {
        return EMBEDDED.matcher(text)
                .results()
                .map(MatchResult::group)
                .allMatch(
                        it -> released.contains(it) || BUSINESS_KEY.matcher(it).matches() || isCondition(it));
    }

    /** Accepts known variables and constants, combined by comparisons, {@code and}, {@code or}, {@code not} and parentheses. */
    boolean isCondition(String text) {
        Matcher whole = WHOLE.matcher(text);
        if (text.length() > MAX_LENGTH || !whole.matches()) {
            return false;
        }
        // Reduces the symbols until one is left: v is a value, and c is a compound that needs parentheses before it can
        // be negated.
        String symbols = TOKEN.matcher(whole.group(1))
                .results()
                .map(it -> symbol(it.group()))
                .collect(Collectors.joining())
                .replace("v=v", "c");
        String before;
        do {
            before = symbols;
            symbols = symbols.replaceAll("!+v|\\([vc]\\)", "v").replaceAll("(?<!!)[vc]&[vc]", "c");
        } while (!symbols.equals(before));
        return symbols.matches("[vc]");
    }

    /** The variables that the expressions in a text read. Calls of Hito's beans read none. */
    static Set<String> variablesIn(String text) {
        return EMBEDDED.matcher(text)
                .results()
                .map(it -> TOKEN.matcher(it.group())
                        .results()
                        .map(MatchResult::group)
                        .toList())
                .filter(it -> !it.contains("."))
                .flatMap(List::stream)
                .filter(it -> it.matches("\\w+")
                        && operator(it).isEmpty()
                        && !CONSTANT.matcher(it).matches())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The constants of a condition, without quotes. */
    static Stream<String> constantsIn(String condition) {
        return TOKEN.matcher(condition)
                .results()
                .map(MatchResult::group)
                .filter(CONSTANT.asMatchPredicate())
                .map(it -> it.replaceAll("^['\"]|['\"]$", ""));
    }

    /** The operands with which a condition compares a variable. A variable on its own is compared with {@code true}. */
    static Stream<String> comparedWith(String variable, String condition) {
        List<String> tokens =
                TOKEN.matcher(condition).results().map(MatchResult::group).toList();
        return IntStream.range(2, tokens.size() - 1)
                .filter(at -> tokens.get(at).equals(variable))
                .mapToObj(at -> {
                    if (operator(tokens.get(at - 1)).equals("=")) {
                        return tokens.get(at - 2);
                    }
                    return at + 2 < tokens.size()
                                    && operator(tokens.get(at + 1)).equals("=")
                            ? tokens.get(at + 2)
                            : "true";
                });
    }

    private String symbol(String token) {
        if (!operator(token).isEmpty()) {
            return operator(token);
        }
        return CONSTANT.matcher(token).matches() || variables.contains(token) || BUILT_IN.contains(token) ? "v" : "?";
    }

    private static String operator(String token) {
        return switch (token) {
            case "==", "!=", "<", ">", "<=", ">=", "eq", "ne", "lt", "gt", "le", "ge" -> "=";
            case "&&", "||", "and", "or" -> "&";
            case "!", "not" -> "!";
            case "(", ")" -> token;
            default -> "";
        };
    }

    /** The names in a text that are no answer and no variable, such as a mistyped key. */
    List<String> unknownNames(String text) {
        return variablesIn(text).stream().filter(it -> symbol(it).equals("?")).toList();
    }

    /** The model's own answers and variables come first. */
    String variables() {
        return variables.stream()
                .sorted(Comparator.comparing(standard::contains))
                .map(MemberCondition::display)
                .collect(Collectors.joining(", "));
    }
}
