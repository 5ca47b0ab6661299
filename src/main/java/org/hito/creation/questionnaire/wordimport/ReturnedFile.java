package org.hito.creation.questionnaire.wordimport;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a returned file differs from its export.
 *
 * @param steps only those with a difference
 */
record ReturnedFile(List<Step> steps, List<Unread> unread) {

    /**
     * @param answers the changed cells, by the path of their question
     * @param lists all rows of each changed list, by its path
     */
    record Step(String form, Map<String, String> answers, Map<String, List<Row>> lists) {}

    /**
     * @param index that of the exported row; null for a new one
     * @param cells the changed ones, by the path of their column
     */
    record Row(@Nullable Integer index, Map<String, String> cells) {}

    /** @param place the step and question at or after which it stands */
    record Unread(UnreadReason reason, String place, String text) {}
}
