package org.hito.onboarding.workbook;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;

/** Recognises the abbreviated name of an organisation, such as "Univ. del Norte" for "Universidad del Norte". */
final class KnownNames {

    private static final Set<String> PARTICLES = Set.of("de", "del", "la", "las", "el", "los", "y", "of", "the");

    private final Set<String> exact = new HashSet<>();
    private final Map<List<String>, String> byWords = new LinkedHashMap<>();

    void add(String name) {
        exact.add(NameNormaliser.withoutLegalForm(name));
        byWords.putIfAbsent(words(name), name);
    }

    /** The known names that this one may stand for; none if it is known itself. */
    List<String> candidates(String name) {
        List<String> words = words(name);
        return words.isEmpty() || exact.contains(NameNormaliser.withoutLegalForm(name))
                ? List.of()
                : byWords.entrySet().stream()
                        .filter(it -> agree(words, it.getKey()))
                        .map(Map.Entry::getValue)
                        .toList();
    }

    private static boolean agree(List<String> some, List<String> others) {
        return some.size() == others.size()
                && !Collections.disjoint(some, others)
                && IntStream.range(0, some.size())
                        .allMatch(
                                it -> shortens(some.get(it), others.get(it)) || shortens(others.get(it), some.get(it)));
    }

    /** The first letter, and some of the others in their order: "fund" or "fdn" for "fundacion". Numbers must be equal. */
    private static boolean shortens(String brief, String word) {
        if (brief.charAt(0) != word.charAt(0) || !word.chars().allMatch(Character::isLetter)) {
            return brief.equals(word);
        }
        int matched = 0;
        for (int i = 0; i < word.length() && matched < brief.length(); i++) {
            matched += word.charAt(i) == brief.charAt(matched) ? 1 : 0;
        }
        return matched == brief.length();
    }

    private static List<String> words(String name) {
        return Stream.of(NameNormaliser.withoutLegalForm(name).split(" "))
                .filter(it -> !it.isEmpty() && !PARTICLES.contains(it))
                .toList();
    }
}
