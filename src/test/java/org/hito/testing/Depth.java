package org.hito.testing;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How much a build tests. {@link AtDepth} says at which depth a test runs. An exhaustive test also takes its size from here: the
 * thorough build runs the same assertions with all seeds, rows, roles, languages and themes.
 */
public enum Depth {
    /** {@code mvn verify}, for every commit. */
    QUICK,
    /** {@code CI=true mvn verify}, which adds one test of every slow kind. */
    CI,
    /** {@code mvn verify -Pthorough}, which runs everything at full size. */
    THOROUGH;

    static final Depth BUILD = valueOf(System.getProperty("hito.test.depth", "THOROUGH"));

    private static final boolean FULL_SIZE = Boolean.getBoolean("hito.test.thorough");

    public static boolean isThorough() {
        return FULL_SIZE;
    }

    public static <T> T of(T quick, T thorough) {
        return FULL_SIZE ? thorough : quick;
    }

    /** For a quick test that also grows at the depth {@code CI}. */
    public static <T> T of(T quick, T ci, T thorough) {
        return of(BUILD == QUICK ? quick : ci, thorough);
    }

    /** All items in a thorough run. Otherwise at most {@code count} of them, evenly spaced and starting with the first. */
    public static <T> List<T> sample(List<T> items, int count) {
        if (FULL_SIZE || items.size() <= count) {
            return items;
        }
        return IntStream.range(0, count)
                .mapToObj(i -> items.get(i * items.size() / count))
                .toList();
    }
}
