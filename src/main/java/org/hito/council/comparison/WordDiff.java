package org.hito.council.comparison;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the words of a text that another version of it lacks. A number with its separators is one word. */
public final class WordDiff {

    /** Consecutive words that have all changed, or have all stayed. */
    public record Span(String text, boolean changed) {}

    private static final Pattern WORD = Pattern.compile("\\d+(?:[.,]\\d+)+|[\\p{L}\\p{M}\\d]+|\\S");

    /** Limits the time and memory of a comparison. Longer texts are marked as a whole. */
    private static final int MAX_WORDS = 4_000;

    private WordDiff() {}

    /** The old text, with the removed words marked. */
    static List<Span> removed(String before, String after) {
        return spans(before, deltas(before, after).map(AbstractDelta::getSource));
    }

    /** The new text, with the added words marked. */
    static List<Span> added(String before, String after) {
        return spans(after, deltas(before, after).map(AbstractDelta::getTarget));
    }

    private static Stream<AbstractDelta<String>> deltas(String before, String after) {
        List<String> old =
                WORD.matcher(before).results().map(MatchResult::group).toList();
        List<String> now = WORD.matcher(after).results().map(MatchResult::group).toList();
        return old.size() + now.size() > MAX_WORDS
                ? Stream.of(new ChangeDelta<>(new Chunk<>(0, old), new Chunk<>(0, now)))
                : DiffUtils.diff(old, now).getDeltas().stream();
    }

    private static List<Span> spans(String text, Stream<Chunk<String>> changed) {
        List<MatchResult> words = WORD.matcher(text).results().toList();
        List<Span> spans = new ArrayList<>();
        int end = 0;
        for (Chunk<String> chunk : changed.filter(it -> it.size() > 0).toList()) {
            int start = words.get(chunk.getPosition()).start();
            spans.add(new Span(text.substring(end, start), false));
            end = words.get(chunk.last()).end();
            spans.add(new Span(text.substring(start, end), true));
        }
        spans.add(new Span(text.substring(end), false));
        return spans.stream().filter(it -> !it.text().isEmpty()).toList();
    }
}
