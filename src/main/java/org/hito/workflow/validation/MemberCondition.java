package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A BPMN condition on the answers that all members of a group gave in a {@link MemberStep}, written
 * {@code all(verdict == 'YES')} or {@code any(objects)}. The expression language has no such functions, so each call is
 * rewritten to a variable whose name encodes it.
 *
 * @param test the text between the parentheses, which is evaluated for each member's answers
 */
public record MemberCondition(String quantifier, String test) {

    private static final String QUOTED = "'[^']*+'|\"[^\"]*+\"";
    private static final Pattern CALL =
            Pattern.compile(QUOTED + "|\\b(all|any)\\s*\\(((?:" + QUOTED + "|[^()'\"]++)++)\\)");
    private static final Pattern VARIABLE = Pattern.compile("(all|any)__x((?:[0-9a-f]{2})++)");

    /** Replaces each call by its variable. A text that is not one expression is returned as it is. */
    public static String rewrite(String text) {
        if (!text.strip().matches("(?s)[$#]\\{[^{]*}")) {
            return text;
        }
        return CALL.matcher(text)
                .replaceAll(it -> it.group(1) == null
                        ? Matcher.quoteReplacement(it.group())
                        : it.group(1) + "__x"
                                + HexFormat.of().formatHex(it.group(2).strip().getBytes(UTF_8)));
    }

    /** Empty for an ordinary variable. */
    public static Optional<MemberCondition> of(String variable) {
        return Optional.of(VARIABLE.matcher(variable))
                .filter(Matcher::matches)
                .map(it -> new MemberCondition(
                        it.group(1), new String(HexFormat.of().parseHex(it.group(2)), UTF_8)));
    }

    /** A variable as the author wrote it. */
    static String display(String variable) {
        return of(variable).map(it -> it.quantifier + "(" + it.test + ")").orElse(variable);
    }

    /** The keys of the answers that it reads. */
    Set<String> keys() {
        return Expressions.variablesIn(expression());
    }

    String expression() {
        return "${" + test + "}";
    }

    /** @param answers those of each member, by key. Without any, the result is false. */
    public boolean holds(List<Map<String, Optional<Object>>> answers) {
        List<Boolean> results = answers.stream()
                .map(it -> Conditions.evaluate(expression(), it).orElse(false))
                .toList();
        return results.contains(true) && (quantifier.equals("any") || !results.contains(false));
    }
}
