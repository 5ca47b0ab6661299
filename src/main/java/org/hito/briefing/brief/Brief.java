package org.hito.briefing.brief;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.comparison.NamedStep;
import org.hito.council.comparison.ValueDifference;
import org.hito.creation.revision.RevisionChanges;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The briefing that a council member reads before voting on a matter, in the reader's language and limited to what the
 * reader may see.
 *
 * @param money amounts, applications for funding and changed figures
 * @param findings gaps, risks, the advisers' opinion and the initiative's status
 * @param followUp the remarks and conditions of the previous decision, in full
 * @param changes the differences from the previous submission, except those that stand with a remark;
 *     null if there is none to compare with
 * @param revision what a revision changes in the strategy; null for other matters
 * @param map the answers of the cluster's map; a missing node if the matter has none
 */
public record Brief(
        List<Section> money,
        List<Section> findings,
        List<Section> followUp,
        @Nullable List<ValueDifference> changes,
        @Nullable RevisionChanges revision,
        List<Chart> charts,
        JsonNode map) {

    /** @param whole the value of a full bar; zero if that is the largest value */
    public record Chart(String title, List<Bar> bars, double whole) {}

    /** @param text the value as it is written */
    public record Bar(String label, double value, String text) {}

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

    /** Short enough for one page. */
    public List<Section> summary() {
        return Stream.concat(money.stream(), findings.stream()).toList();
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
