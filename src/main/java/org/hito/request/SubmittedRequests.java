package org.hito.request;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.Item;
import org.hito.council.round.RequestOfItem;
import org.hito.workflow.task.AnswerDifference;
import org.hito.workflow.task.AnswerDifferences;
import org.hito.workflow.task.FormEntries;
import org.hito.workflow.task.FormEntry;
import org.hito.workflow.task.Reviews;
import org.springframework.stereotype.Component;

/** Tells who wrote a request that was put to the council, and what has changed in it since. */
@Component
class SubmittedRequests implements RequestOfItem {

    private final RequestDocuments documents;
    private final FormEntries entries;
    private final Reviews reviews;
    private final AnswerDifferences differences;

    SubmittedRequests(RequestDocuments documents, FormEntries entries, Reviews reviews, AnswerDifferences differences) {
        this.documents = documents;
        this.entries = entries;
        this.reviews = reviews;
        this.differences = differences;
    }

    @Override
    public Set<UUID> authors(Item item) {
        return requests(item)
                .flatMap(it -> reviews.history(it.toString()).excludedFromApproving(null).stream())
                .collect(Collectors.toSet());
    }

    @Override
    public List<AnswerDifference> changedSince(Item item) {
        return requests(item)
                .flatMap(it -> documents.of(it).stream())
                .filter(it -> it.item().equals(item.id()))
                .flatMap(it -> changedSince(Objects.requireNonNull(item.initiative()), it).stream())
                .map(AnswerDifference::withoutValues)
                .toList();
    }

    List<AnswerDifference> changedSince(UUID initiative, RequestDocument document) {
        List<FormEntry> all = entries.about(document.request().toString());
        return differences.of(initiative, reviews.changedSince(document.at(), all, form -> true));
    }

    private static Stream<UUID> requests(Item item) {
        return item.papers().stream().flatMap(it -> RequestDocument.requestAt(it.href()).stream());
    }
}
