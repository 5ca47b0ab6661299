package org.hito.workflow.validation;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The delegates, dates, conditions, messages and roles that a chamber's model may use, collected from Hito's own models.
 * {@code ModelCodeTest} checks that those models use all that exist.
 */
record Vocabulary(Set<String> expressions, Set<String> variables, Set<String> messages, Set<String> roles) {

    /** The one service task that no shipped model needs. */
    static final String REMINDER = "${remindDelegate}";

    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\w+(\\.(of|test)\\(execution\\))?}");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{!?(\\w+)( (==|&gt;|>) ('[A-Z_]+'|\\d+))?}");
    private static final Pattern MESSAGE = Pattern.compile("<bpmn:message [^>]*name=\"([^\"]+)\"");
    private static final Pattern GROUPS = Pattern.compile("candidateGroups=\"([^\"]+)\"");

    static Vocabulary of(Map<String, byte[]> models) {
        Vocabulary vocabulary = new Vocabulary(new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());
        vocabulary.expressions.add(REMINDER);
        models.forEach((name, content) -> {
            if (name.endsWith(".bpmn")) {
                String text = new String(content, StandardCharsets.UTF_8);
                collect(EXPRESSION, 0, text, vocabulary.expressions);
                collect(VARIABLE, 1, text, vocabulary.variables);
                collect(MESSAGE, 1, text, vocabulary.messages);
                Matcher groups = GROUPS.matcher(text);
                while (groups.find()) {
                    vocabulary.roles.addAll(Arrays.asList(groups.group(1).split(",")));
                }
            }
        });
        return vocabulary;
    }

    Vocabulary plus(Vocabulary other) {
        return new Vocabulary(
                union(expressions, other.expressions),
                union(variables, other.variables),
                union(messages, other.messages),
                union(roles, other.roles));
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        Set<String> all = new HashSet<>(first);
        all.addAll(second);
        return all;
    }

    private static void collect(Pattern pattern, int group, String text, Set<String> found) {
        Matcher each = pattern.matcher(text);
        while (each.find()) {
            found.add(each.group(group));
        }
    }
}
