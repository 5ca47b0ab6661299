package org.hito.council.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class WordDiffTest {

    @Test
    void marksWholeNumbersAndRunsOfWords() {
        ValueDifference change =
                new ValueDifference("", "Aporta 92.000.000 este año.", "Aporta 46.000.000 este año, si puede.");

        assertThat(marked(change.markedBefore())).isEqualTo("Aporta [92.000.000] este año.");
        assertThat(marked(change.markedAfter())).isEqualTo("Aporta [46.000.000] este año[, si puede].");
    }

    @Test
    void marksTheSameMovedWordInBothTexts() {
        assertThat(marked(WordDiff.removed("a b", "b a"))).isEqualTo("[a] b");
        assertThat(marked(WordDiff.added("a b", "b a"))).isEqualTo("b [a]");
    }

    private static String marked(List<WordDiff.Span> spans) {
        return spans.stream()
                .map(it -> it.changed() ? "[" + it.text() + "]" : it.text())
                .collect(Collectors.joining());
    }
}
