package org.hito.council.item;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits the text that was submitted to a council for a vote into lines. List entries begin with a bullet, and
 * duplicates among them are dropped.
 */
public final class FrozenText {

    public static final String BULLET = "• ";

    private static final Pattern AMOUNT =
            Pattern.compile("(?<![\\d.,])-?\\d[\\d.,]*+\\h(?:COP|USD|EUR|pesos|millones|million)\\b");

    private FrozenText() {}

    /** The amounts of money that a text mentions, such as "92.000.000 COP". */
    public static List<String> amounts(String text) {
        return AMOUNT.matcher(text).results().map(MatchResult::group).toList();
    }

    /** The list entries that come first in a text, without their bullets. */
    public static List<String> firstList(@Nullable String text) {
        return lines(text).stream()
                .dropWhile(it -> !it.startsWith(BULLET))
                .takeWhile(it -> it.startsWith(BULLET))
                .map(it -> it.substring(BULLET.length()))
                .toList();
    }

    public static List<String> lines(@Nullable String text) {
        List<String> lines = new ArrayList<>();
        Set<String> named = new HashSet<>();
        for (String line : text == null ? List.<String>of() : text.lines().toList()) {
            if (line.isBlank()) {
                continue;
            }
            if (!line.startsWith(BULLET)) {
                named.clear();
            }
            if (named.add(line)) {
                lines.add(line);
            }
        }
        return lines;
    }
}
