package org.hito.council.round.web;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The links on the page of a vote, and whether its reader can open them.
 *
 * @param opensInitiative whether the reader can open the matter's initiative
 * @param openableRounds those of the linked rounds that the reader can open
 * @param hasSlides whether the reader can download the matter's slides
 */
public record RoundLinks(
        boolean opensInitiative, Set<UUID> openableRounds, List<Document> documents, boolean hasSlides) {

    /** @param obstacle the message key of the reason why the reader cannot open it, or null */
    public record Document(
            String name,
            String href,
            String sha256,
            @Nullable String obstacle) {}

    public boolean opensRound(UUID round) {
        return openableRounds.contains(round);
    }
}
