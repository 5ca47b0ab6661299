package org.hito.council.comparison;

import java.util.List;

/**
 * A value that differs between two submissions.
 *
 * @param field its label
 * @param before empty for an addition
 * @param after empty for a removal
 */
public record ValueDifference(String field, String before, String after) {

    public List<WordDiff.Span> markedBefore() {
        return WordDiff.removed(before, after);
    }

    public List<WordDiff.Span> markedAfter() {
        return WordDiff.added(before, after);
    }
}
