package org.hito.council.item;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits the text that was submitted to a council for a vote into lines. List entries begin with a bullet, and
 * duplicates among them are dropped.
 */
public final class FrozenText {

    public static final String BULLET = "• ";

    private FrozenText() {}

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
