package org.hito.platform.print;

import static java.util.Map.entry;

import java.util.Map;

/**
 * Shows the bullets, ticks and arrows that are pasted from Word. They arrive as private-use characters, which only the fonts
 * Symbol and Wingdings can draw. Stored texts keep them, so their hashes never depend on this table.
 *
 * <p>The two fonts share their codes. Each code here has the meaning that Word's lists and automatic corrections give it.
 * After a change, run {@code src/build/word-symbols-font.py}.
 */
public final class WordSymbols {

    public static final Map<Character, Character> STANDARD = Map.ofEntries(
            // Symbol
            entry('\uF020', ' '),
            entry('\uF02D', '−'),
            entry('\uF0A3', '≤'),
            entry('\uF0AC', '←'),
            entry('\uF0AE', '→'),
            entry('\uF0B0', '°'),
            entry('\uF0B1', '±'),
            entry('\uF0B3', '≥'),
            entry('\uF0B4', '×'),
            entry('\uF0B7', '•'),
            entry('\uF0B9', '≠'),
            entry('\uF0BB', '≈'),
            entry('\uF0DB', '⇔'),
            entry('\uF0DE', '⇒'),
            // Wingdings
            entry('\uF046', '☞'),
            entry('\uF04A', '☺'),
            entry('\uF04C', '☹'),
            entry('\uF06C', '●'),
            entry('\uF06E', '■'),
            entry('\uF06F', '□'),
            entry('\uF071', '❑'),
            entry('\uF075', '◆'),
            entry('\uF076', '❖'),
            entry('\uF09F', '•'),
            entry('\uF0A1', '○'),
            entry('\uF0A7', '▪'),
            entry('\uF0A8', '□'),
            entry('\uF0AB', '★'),
            entry('\uF0D8', '➢'),
            entry('\uF0DF', '←'),
            entry('\uF0E0', '→'),
            entry('\uF0E1', '↑'),
            entry('\uF0E2', '↓'),
            entry('\uF0E7', '←'),
            entry('\uF0E8', '➔'),
            entry('\uF0EF', '⇦'),
            entry('\uF0F0', '⇨'),
            entry('\uF0F3', '⇔'),
            entry('\uF0FB', '✗'),
            entry('\uF0FC', '✓'),
            entry('\uF0FD', '☒'),
            entry('\uF0FE', '☑'));

    private static final char FIRST = '\uF020';

    private WordSymbols() {}

    /** Replaces each known symbol with its standard character. A text without any is returned as it is. */
    public static String toStandard(String text) {
        char[] characters = null;
        for (int i = 0; i < text.length(); i++) {
            Character standard = text.charAt(i) < FIRST ? null : STANDARD.get(text.charAt(i));
            if (standard != null) {
                if (characters == null) {
                    characters = text.toCharArray();
                }
                characters[i] = standard;
            }
        }
        return characters == null ? text : new String(characters);
    }
}
