package org.hito.creation.questionnaire.wordimport;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.UUID;
import org.hito.council.comparison.ValueDifference;
import org.hito.workflow.draft.DraftDifference;
import org.jspecify.annotations.Nullable;

/** What a returned file would do to the drafts today, or what it did when it was confirmed. */
public record WordImport(
        UUID id,
        String fileName,
        boolean confirmed,

        @Schema(description = "The name of the confirmed file of which this is a later version") @Nullable
        String earlierVersion,

        @Schema(description = "The steps that have changes or conflicts")
        List<Step> steps,

        List<Change> changes,

        @Schema(description = "Both versions are kept, and somebody chooses on the step's page")
        List<Change> conflicts,

        List<Unread> unread) {

    @Schema(name = "WordImportStep")
    public record Step(
            String step,
            String title,

            @Schema(
                    description =
                            "Whether the step is completed, so that the changes go into the caller's draft of a correction")
            boolean correction,

            @Schema(description = "The page of the draft") String url) {}

    @Schema(name = "WordImportChange")
    public record Change(
            String step,
            DraftDifference.Kind kind,

            @Schema(description = "The path of the question or list in the form")
            String field,

            @Schema(description = "The question, with its list and row")
            String label,

            @Schema(description = "What Hito has, in words") String before,

            @Schema(description = "What the file has, in words")
            String after,

            @Schema(description = "In a conflict, the name of the person or file that Hito's version came from")
            @Nullable
            String author) {}

    @Schema(name = "WordImportUnread")
    public record Unread(
            UnreadReason reason,
            String message,

            @Schema(description = "The step and question at or after which it stands")
            String place,

            String text) {}

    public List<ValueDifference> changesOf(Step step) {
        return changes.stream()
                .filter(it -> it.step().equals(step.step()))
                .map(it -> new ValueDifference(it.label(), it.before(), it.after()))
                .toList();
    }

    /** @param kept whether to list what goes into the drafts for somebody to check, or the rest */
    public List<Unread> unreadTexts(boolean kept) {
        return unread.stream().filter(it -> it.reason().isKept() == kept).toList();
    }

    public List<Change> conflictsOf(Step step) {
        return conflicts.stream().filter(it -> it.step().equals(step.step())).toList();
    }
}
