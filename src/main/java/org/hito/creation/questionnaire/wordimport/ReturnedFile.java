package org.hito.creation.questionnaire.wordimport;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a returned file differs from its export.
 *
 * @param steps only those with a difference
 * @param missing the codes of the questions and lists that the file lacks
 */
record ReturnedFile(List<Step> steps, Set<String> missing, List<Unread> unread) {

    Step step(String form) {
        return steps.stream()
                .filter(it -> it.form().equals(form))
                .findFirst()
                .orElse(new Step(form, Map.of(), Map.of()));
    }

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
