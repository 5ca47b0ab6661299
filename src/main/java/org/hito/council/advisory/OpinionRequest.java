package org.hito.council.advisory;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.ItemDocument;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * A consultation of an advisory council, with all advisers who were asked.
 *
 * @param phase the phase whose dossier includes the answers, or null
 * @param project set for a project at a gate, otherwise null
 * @param end null while it is open
 * @param advisers in seat order
 */
public record OpinionRequest(
        UUID id,
        UUID body,
        UUID initiative,
        @Nullable Phase phase,
        @Nullable UUID project,
        String title,
        String text,
        List<ItemDocument> papers,
        Instant askedAt,
        Instant deadline,
        @Nullable End end,
        List<Adviser> advisers) {

    /** @param by the director who closed it early, else null */
    public record End(
            Instant at,
            ConsultationEnd how,
            @Nullable UUID by,
            @Nullable String grounds) {}

    OpinionRequest with(List<Adviser> others) {
        return new OpinionRequest(
                id, body, initiative, phase, project, title, text, papers, askedAt, deadline, end, List.copyOf(others));
    }

    /** Returns this person's adviser entry, if they were consulted. */
    public Optional<Adviser> adviser(UUID person) {
        return advisers.stream().filter(it -> it.person().equals(person)).findFirst();
    }

    public boolean open() {
        return end == null;
    }

    public boolean allAnswered() {
        return missing().isEmpty();
    }

    /** The advisers who have not answered. */
    public List<Adviser> missing() {
        return advisers.stream().filter(it -> it.given() == null).toList();
    }

    public long given() {
        return advisers.size() - missing().size();
    }
}
