package org.hito.request;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.round.MatterHandler;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.answer.AnswerDifferences;
import org.hito.workflow.task.answer.DoneStep;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.task.answer.StepAnswers;
import org.springframework.stereotype.Component;

/** Tells who wrote a request that was put to the council, what it asked for, and what has changed in it since. */
@Component
class RequestMatter implements MatterHandler {

    private final RequestDocuments documents;
    private final FormEntries entries;
    private final Reviews reviews;
    private final AnswerDifferences differences;
    private final StepAnswers answers;

    RequestMatter(
            RequestDocuments documents,
            FormEntries entries,
            Reviews reviews,
            AnswerDifferences differences,
            StepAnswers answers) {
        this.documents = documents;
        this.entries = entries;
        this.reviews = reviews;
        this.differences = differences;
        this.answers = answers;
    }

    @Override
    public MatterType type() {
        return MatterType.REQUEST;
    }

    @Override
    public Set<UUID> authors(Item item) {
        return Set.copyOf(reviews.history(item.subject().toString()).excludedFromApproving(null));
    }

    @Override
    public List<AnswerDifference> changedSince(Item item) {
        return document(item).stream()
                .flatMap(it -> changedSince(Objects.requireNonNull(item.initiative()), it).stream())
                .map(AnswerDifference::withoutValues)
                .toList();
    }

    List<AnswerDifference> changedSince(UUID initiative, RequestDocument document) {
        List<FormEntry> all = entries.about(document.request().toString());
        return differences.of(initiative, reviews.changedSince(document.at(), all, form -> true));
    }

    @Override
    public List<DoneStep> answers(Item item) {
        return answers.own(submittedEntries(item));
    }

    @Override
    public List<String> summary(Item item) {
        List<FormEntry> submitted = submittedEntries(item);
        return submitted.isEmpty()
                ? List.of()
                : RequestSummaryLines.of(answers.currentStart(submitted), answers.own(submitted));
    }

    /** The frozen document has the same answers, but only in the submitter's language. */
    private List<FormEntry> submittedEntries(Item item) {
        return document(item).stream()
                .flatMap(document -> entries.withoutBallots(document.request().toString()).stream()
                        .filter(it -> !it.at().isAfter(document.at())))
                .toList();
    }

    private Optional<RequestDocument> document(Item item) {
        return documents.of(item.subject()).stream()
                .filter(it -> it.item().equals(item.id()))
                .findFirst();
    }
}
