package org.hito.platform.text;

import java.util.Set;

/** Spanish and English words of three or more letters that name no subject. */
public final class FillerWords {

    private static final Set<String> FILLERS = Set.of("""
            que por para como cual cuales cuanto cuanta cuantos cuantas cuando donde quien quienes porque los las del una uno con sin
            sus fue son era hay esta este sobre the and for was were are does did what why who how when where which with about many much
            """.split("\\s+"));

    private FillerWords() {}

    /** @param word in lower case, without accents */
    public static boolean contains(String word) {
        return FILLERS.contains(word);
    }
}
