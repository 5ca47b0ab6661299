package org.hito.request;

import java.util.Collection;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.AuthorsOfRequest;
import org.hito.workflow.task.Reviews;
import org.springframework.stereotype.Component;

/** Keeps everybody who started or corrected a request out of the council's vote on it. */
@Component
class RequestAuthors implements AuthorsOfRequest {

    private final Reviews reviews;

    RequestAuthors(Reviews reviews) {
        this.reviews = reviews;
    }

    @Override
    public Collection<UUID> authorsOf(Item item) {
        return item.papers().stream()
                .flatMap(it -> RequestDocument.requestAt(it.href()).stream())
                .flatMap(it -> reviews.history(it.toString()).writers().stream())
                .toList();
    }
}
