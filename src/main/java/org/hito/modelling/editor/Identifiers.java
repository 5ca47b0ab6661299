package org.hito.modelling.editor;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.platform.text.SearchPatterns;
import org.springframework.util.StringUtils;

/** Derives ids and keys for process elements and forms from the names that users type in the model editor. */
final class Identifiers {

    private static final Pattern WORD = Pattern.compile("[a-z]{1,20}");
    private static final int MAX_WORDS = 3;

    private Identifiers() {}

    /** Turns "Revisión jurídica" into {@code revision-juridica}. */
    static String kebabCase(String name) {
        return String.join("-", words(name));
    }

    static String pascalCase(String name) {
        return words(name).stream().map(StringUtils::capitalize).collect(Collectors.joining());
    }

    static String unique(String wanted, Predicate<String> taken) {
        String candidate = wanted;
        for (int number = 2; taken.test(candidate); number++) {
            candidate = wanted + number;
        }
        return candidate;
    }

    private static List<String> words(String name) {
        List<String> words = WORD.matcher(SearchPatterns.plainFullText(name))
                .results()
                .map(MatchResult::group)
                .limit(MAX_WORDS)
                .toList();
        return words.isEmpty() ? List.of("item") : words;
    }
}
