package org.hito.briefing.brief;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Line;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.comparison.LabelledValues;
import org.hito.council.comparison.ValueDifference;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.answer.DoneStep;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Extracts the facts for a council member's voting brief from the submitted document of one kind of matter. */
interface SubmissionReader {

    /**
     * @param gaps what the method checks found missing
     * @param counted the figures of each of those checks
     * @param outdatedReviews the reviews that no longer cover the submitted answers, each with what has changed
     * @param risks the most serious first
     * @param consultation selects the consultations of the advisers that concern this submission
     * @param previous null for a first submission, and if the reader is recused from the previous one
     */
    record Facts(
            List<Line> amounts,
            List<Line> gaps,
            List<Line> counted,
            List<Line> outdatedReviews,
            List<Line> risks,
            Predicate<OpinionRequest> consultation,
            @Nullable Previous previous,
            List<Brief.Chart> charts,
            JsonNode map) {

        /** For a matter without method checks or a map. */
        Facts(
                List<Line> amounts,
                List<Line> gaps,
                List<Line> outdatedReviews,
                List<Line> risks,
                Predicate<OpinionRequest> consultation,
                @Nullable Previous previous,
                List<Brief.Chart> charts) {
            this(
                    amounts,
                    gaps,
                    List.of(),
                    outdatedReviews,
                    risks,
                    consultation,
                    previous,
                    charts,
                    MissingNode.getInstance());
        }
    }

    /** Documents that earlier releases froze may lack the steps. */
    static List<Line> outdated(@Nullable List<DoneStep> steps) {
        return Stream.ofNullable(steps)
                .flatMap(List::stream)
                .filter(DoneStep::outdated)
                .map(it -> Line.of(it.title(), questions(it.changedSince())))
                .toList();
    }

    static String questions(List<AnswerDifference> changes) {
        return changes.stream().map(AnswerDifference::question).distinct().collect(Collectors.joining(", "));
    }

    /** @param answers the council's remarks with the team's answers; empty if the process collects no answers */
    record Previous(UUID item, List<ValueDifference> changes, List<ValueDifference> figures, List<Line> answers) {

        static Previous of(UUID item, LabelledValues before, LabelledValues after, List<Line> answers) {
            return new Previous(item, after.changesSince(before), after.figuresChangedSince(before), answers);
        }
    }

    ItemKind kind();

    /** Empty if the item has no such document. Throws if the current user may not read it. */
    Optional<Facts> read(Item item, UUID initiative);
}
