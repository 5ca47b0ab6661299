package org.hito.workflow.teamwork;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.platform.text.SearchPatterns;

/** Finds the colleagues that a text mentions with an at sign and their full name, first name or username. Case and accents are ignored. */
final class Mentions {

    private Mentions() {}

    /** The longest name after each at sign wins. An email address mentions nobody, and neither does a first name that two colleagues share. */
    static Set<Colleague> in(String text, List<Colleague> team) {
        Map<String, List<Colleague>> byName =
                groupBy(team, it -> it.displayName().replaceFirst(" .*", ""));
        byName.values().removeIf(it -> it.size() > 1);
        byName.putAll(groupBy(team, Colleague::displayName));
        byName.putAll(groupBy(team, Colleague::username));
        String names = byName.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile("(?U)(?<!\\w)@(" + names + ")(?![.@-]?\\w)")
                .matcher(SearchPatterns.plainFullText(text))
                .results()
                .flatMap(it -> byName.getOrDefault(it.group(1), List.of()).stream())
                .collect(Collectors.toSet());
    }

    private static Map<String, List<Colleague>> groupBy(List<Colleague> team, Function<Colleague, String> name) {
        return team.stream()
                .collect(Collectors.groupingBy(
                        name.andThen(SearchPatterns::plainFullText), HashMap::new, Collectors.toList()));
    }
}
