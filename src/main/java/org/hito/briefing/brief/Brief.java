package org.hito.briefing.brief;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The briefing that a council member reads before voting on a matter, in the reader's language and limited to what the
 * reader may see.
 *
 * @param summary amounts, gaps, risks, the advisers' opinion and the initiative's status, short enough for one page
 * @param followUp the remarks and conditions of the previous decision, in full
 * @param changes the differences from the previous submission; null if there is none to compare with
 */
public record Brief(List<Section> summary, List<Section> followUp, @Nullable List<Change> changes) {

    /** @param warning whether it is highlighted */
    public record Section(String title, List<Line> lines, boolean warning) {

        public Section(String title, List<Line> lines) {
            this(title, lines, false);
        }
    }

    /** The label and the note may be empty. */
    public record Line(String label, String text, String note) {

        public static Line of(String text) {
            return new Line("", text, "");
        }

        public static Line of(String label, String text) {
            return new Line(label, text, "");
        }
    }

    /** {@code before} is empty for an addition, and {@code after} for a removal. */
    public record Change(String field, String before, String after) {

        public List<WordDiff.Span> markedBefore() {
            return WordDiff.removed(before, after);
        }

        public List<WordDiff.Span> markedAfter() {
            return WordDiff.added(before, after);
        }
    }

    public boolean resubmitted() {
        return changes != null || !followUp.isEmpty();
    }
}
