package org.hito.council.comparison;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the words of a text that another version of it lacks. A number with its separators is one word. */
public final class WordDiff {

    /** Consecutive words that have all changed, or have all stayed. */
    public record Span(String text, boolean changed) {}

    private static final Pattern WORD = Pattern.compile("\\d+(?:[.,]\\d+)+|[\\p{L}\\p{M}\\d]+|\\S");

    /** Limits the memory of a comparison. Longer texts are marked as a whole. */
    private static final long MAX_WORD_PAIRS = 4_000_000;

    private WordDiff() {}

    /** The old text, with the removed words marked. */
    static List<Span> removed(String before, String after) {
        return spans(before, after, true);
    }

    /** The new text, with the added words marked. */
    static List<Span> added(String before, String after) {
        return spans(after, before, false);
    }

    /** @param old breaks ties in opposite ways for the two texts, so that both keep the same words */
    private static List<Span> spans(String text, String otherText, boolean old) {
        List<MatchResult> words = WORD.matcher(text).results().toList();
        List<String> others =
                WORD.matcher(otherText).results().map(MatchResult::group).toList();
        BitSet changed = changed(words.stream().map(MatchResult::group).toList(), others, old);
        List<Span> spans = new ArrayList<>();
        int end = 0;
        for (int first = changed.nextSetBit(0); first >= 0; first = changed.nextSetBit(changed.nextClearBit(first))) {
            int start = words.get(first).start();
            spans.add(new Span(text.substring(end, start), false));
            end = words.get(changed.nextClearBit(first) - 1).end();
            spans.add(new Span(text.substring(start, end), true));
        }
        spans.add(new Span(text.substring(end), false));
        return spans.stream().filter(it -> !it.text().isEmpty()).toList();
    }

    /** The positions of the words outside the longest common subsequence. */
    private static BitSet changed(List<String> words, List<String> others, boolean old) {
        BitSet changed = new BitSet();
        changed.set(0, words.size());
        if ((long) words.size() * others.size() > MAX_WORD_PAIRS) {
            return changed;
        }
        int[][] common = commonLengths(words, others);
        int i = 0;
        int j = 0;
        while (i < words.size() && j < others.size()) {
            int advantage = common[i + 1][j] - common[i][j + 1];
            if (words.get(i).equals(others.get(j))) {
                changed.clear(i++);
                j++;
            } else if (advantage > 0 || (advantage == 0 && old)) {
                i++;
            } else {
                j++;
            }
        }
        return changed;
    }

    private static int[][] commonLengths(List<String> words, List<String> others) {
        int[][] common = new int[words.size() + 1][others.size() + 1];
        for (int i = words.size() - 1; i >= 0; i--) {
            for (int j = others.size() - 1; j >= 0; j--) {
                common[i][j] = words.get(i).equals(others.get(j))
                        ? common[i + 1][j + 1] + 1
                        : Math.max(common[i + 1][j], common[i][j + 1]);
            }
        }
        return common;
    }
}
