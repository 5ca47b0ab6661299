package org.hito.testing;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The one switch for the size of exhaustive tests. {@code mvn verify} runs every kind of test at a small size, and
 * {@code mvn verify -Pthorough} runs the same assertions with all seeds, rows, roles, languages and themes.
 */
public final class Depth {

    private static final boolean THOROUGH = Boolean.getBoolean("hito.test.thorough");

    private Depth() {}

    public static boolean isThorough() {
        return THOROUGH;
    }

    public static <T> T of(T quick, T thorough) {
        return THOROUGH ? thorough : quick;
    }

    /** All items in a thorough run. Otherwise at most {@code count} of them, evenly spaced and starting with the first. */
    public static <T> List<T> sample(List<T> items, int count) {
        if (THOROUGH || items.size() <= count) {
            return items;
        }
        return IntStream.range(0, count)
                .mapToObj(i -> items.get(i * items.size() / count))
                .toList();
    }
}
