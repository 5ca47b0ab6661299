package org.hito.briefing.brief;

import java.util.List;
import org.hito.council.comparison.NamedStep;
import org.hito.council.comparison.ValueDifference;
import org.hito.creation.revision.RevisionChanges;
import org.jspecify.annotations.Nullable;

/**
 * The briefing that a council member reads before voting on a matter, in the reader's language and limited to what the
 * reader may see.
 *
 * @param summary amounts, gaps, risks, the advisers' opinion and the initiative's status, short enough for one page
 * @param followUp the remarks and conditions of the previous decision, in full
 * @param changes the differences from the previous submission, except those that stand with a remark;
 *     null if there is none to compare with
 * @param revision what a revision changes in the strategy; null for other matters
 */
public record Brief(
        List<Section> summary,
        List<Section> followUp,
        @Nullable List<ValueDifference> changes,
        @Nullable RevisionChanges revision) {

    /** @param warning whether it is highlighted */
    public record Section(String title, List<Line> lines, boolean warning) {

        public Section(String title, List<Line> lines) {
            this(title, lines, false);
        }
    }

    /** The label and the note may be empty. Only a remark on a milestone has steps. */
    public record Line(String label, String text, String note, List<NamedStep> steps) {

        public Line(String label, String text, String note) {
            this(label, text, note, List.of());
        }

        public static Line of(String text) {
            return new Line("", text, "");
        }

        public static Line of(String label, String text) {
            return new Line(label, text, "");
        }
    }

    public boolean namesSteps() {
        return followUp.stream()
                .flatMap(it -> it.lines().stream())
                .anyMatch(it -> !it.steps().isEmpty());
    }

    public boolean resubmitted() {
        return changes != null || !followUp.isEmpty();
    }
}
