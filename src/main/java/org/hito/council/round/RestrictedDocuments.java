package org.hito.council.round;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.council.item.MatterType;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Determines which documents of an initiative a council member may not read because of a conflict of interest. A conflict
 * hides the documents of every matter on its subject. A recusal from the newest matter hides all documents.
 *
 * @param items the matters submitted about the initiative, oldest first
 */
public record RestrictedDocuments(List<SubmittedMatter> items) {

    public static final RestrictedDocuments NONE = new RestrictedDocuments(List.of());

    record SubmittedMatter(
            UUID id,
            Instant at,
            boolean recused,
            Set<UUID> rounds,
            @Nullable UUID project,
            MatterType type,
            @Nullable String phase) {}

    public boolean all() {
        return !items.isEmpty() && items.getLast().recused();
    }

    RestrictedDocuments withoutRevisions() {
        return new RestrictedDocuments(items.stream()
                .filter(it -> it.type() != MatterType.STRATEGY_REVISION)
                .toList());
    }

    /** Whether the user is recused from that round's matter. Other members' ballots then stay hidden even after the round. */
    public boolean coverRound(String round) {
        return items.stream()
                .filter(SubmittedMatter::recused)
                .flatMap(item -> item.rounds().stream())
                .anyMatch(id -> id.toString().equals(round));
    }

    /** Whether content entered at this time is hidden. It belongs to the next matter, and to the next milestone. */
    public boolean cover(Instant enteredAt) {
        return all() || nextIsRecused(enteredAt, it -> true) || coverAsMilestone(enteredAt);
    }

    /** Whether content entered at this time belongs to a hidden milestone. */
    public boolean coverAsMilestone(Instant enteredAt) {
        return nextIsRecused(enteredAt, it -> it.type() == MatterType.MILESTONE);
    }

    /** Whether a question to the advisers is about a hidden subject: this phase, this project, or else the next annual plan. */
    public boolean coverConsultation(@Nullable Phase phase, @Nullable UUID project, Instant askedAt) {
        if (phase == null && project == null) {
            return nextIsRecused(askedAt, it -> it.type() == MatterType.ANNUAL_PLAN);
        }
        return items.stream()
                .filter(SubmittedMatter::recused)
                .anyMatch(it -> phase == null
                        ? Objects.equals(project, it.project())
                        : it.type() == MatterType.MILESTONE && phase.name().equals(it.phase()));
    }

    /** Whether a hidden matter was submitted at this time or later. */
    public boolean coverAnySince(Instant time) {
        return nextIsRecused(time, SubmittedMatter::recused);
    }

    private boolean nextIsRecused(Instant time, Predicate<SubmittedMatter> wanted) {
        return items.stream()
                .filter(it -> !it.at().isBefore(time) && wanted.test(it))
                .limit(1)
                .anyMatch(SubmittedMatter::recused);
    }

    /** Whether a matter's document is hidden because of another matter: the newest one, or one on the same project. */
    public boolean coverLink(String href) {
        return href.startsWith("/initiatives/")
                ? all()
                : items.stream().anyMatch(it -> it.recused() && href.startsWith("/projects/" + it.project()));
    }
}
