package org.hito.council.round;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Determines which documents of an initiative a council member may not read because of a conflict of interest. A recusal
 * in a matter's latest round hides that matter's documents. A recusal from the newest matter hides all documents.
 *
 * @param items the matters submitted about the initiative, oldest first
 */
public record RestrictedDocuments(List<SubmittedMatter> items) {

    public static final RestrictedDocuments NONE = new RestrictedDocuments(List.of());

    record SubmittedMatter(
            UUID id, Instant at, boolean recused, Set<UUID> rounds, @Nullable UUID project, boolean revision) {}

    public boolean all() {
        return !items.isEmpty() && items.get(items.size() - 1).recused();
    }

    RestrictedDocuments withoutRevisions() {
        return new RestrictedDocuments(
                items.stream().filter(it -> !it.revision()).toList());
    }

    /** Whether the user is recused from that round's matter. Other members' ballots then stay hidden even after the round. */
    public boolean coverRound(String round) {
        return items.stream()
                .filter(SubmittedMatter::recused)
                .flatMap(item -> item.rounds().stream())
                .anyMatch(id -> id.toString().equals(round));
    }

    /** Whether content entered at this time is hidden. It belongs to the next matter submitted after it. */
    public boolean cover(Instant enteredAt) {
        return all()
                || items.stream()
                        .filter(item -> !item.at().isBefore(enteredAt))
                        .findFirst()
                        .filter(SubmittedMatter::recused)
                        .isPresent();
    }

    /** Whether a matter's document is hidden because of another matter: the newest one, or one on the same project. */
    public boolean coverLink(String href) {
        return href.startsWith("/initiatives/")
                ? all()
                : items.stream().anyMatch(it -> it.recused() && href.startsWith("/projects/" + it.project()));
    }
}
