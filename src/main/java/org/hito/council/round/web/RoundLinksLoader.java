package org.hito.council.round.web;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.SupersededDecisions;
import org.hito.council.round.matter.MatterLinks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds out which links on the page of a vote its reader can open. */
@Component
class RoundLinksLoader {

    private final MatterLinks links;

    RoundLinksLoader(MatterLinks links) {
        this.links = links;
    }

    /** @param others the matter's other rounds that the page links to */
    RoundLinks of(RoundView round, List<RoundView> others) {
        RoundView.Named named = round.item().initiative();
        UUID initiative = named == null ? null : named.id();
        Set<UUID> openable = Stream.concat(others.stream().map(RoundView::id), replacements(round.item()))
                .distinct()
                .filter(it -> links.opensRound(it, initiative, round.body().id()))
                .collect(Collectors.toSet());
        return new RoundLinks(
                initiative != null && links.opensInitiative(initiative),
                openable,
                round.papersClosed() ? List.of() : documents(round, initiative),
                !round.papersClosed()
                        && links.seesMattersOf(initiative, round.body().id()));
    }

    /** The rounds of the decision that the matter replaces, and of the one that replaces it. */
    private static Stream<UUID> replacements(RoundView.ItemView item) {
        return Stream.concat(Stream.ofNullable(item.supersedes()), Stream.ofNullable(item.supersededBy()))
                .map(SupersededDecisions.Link::round);
    }

    private List<RoundLinks.Document> documents(RoundView round, @Nullable UUID initiative) {
        UUID item = round.item().id();
        UUID body = round.body().id();
        return round.papers().stream()
                .map(it -> new RoundLinks.Document(
                        it.name(), it.href(), it.sha256(), links.documentObstacle(it.href(), item, initiative, body)))
                .toList();
    }
}
