package org.hito.publication.open.web;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.publication.open.PublicCommunity;
import org.hito.publication.open.PublicCommunity.Ended;
import org.hito.publication.open.PublicCommunity.PublicInitiative;
import org.jspecify.annotations.Nullable;

/**
 * One page of the public list of initiatives: active ones first, then ended ones.
 *
 * @param next the first initiative of the next page; null on the last page
 */
record PublicInitiativeSlice(
        List<PublicInitiative> initiatives,
        List<Ended> ended,
        @Nullable UUID next) {

    /** @param from the first initiative to show; if it is null or no longer public, the list starts from the beginning */
    static PublicInitiativeSlice of(PublicCommunity community, @Nullable UUID from, int most) {
        List<UUID> all = Stream.concat(
                        community.initiatives().stream().map(PublicInitiative::id),
                        community.ended().stream().map(Ended::id))
                .toList();
        int begin = from == null ? 0 : Math.max(0, all.indexOf(from));
        int end = Math.min(all.size(), begin + most);
        List<UUID> shown = all.subList(begin, end);
        return new PublicInitiativeSlice(
                community.initiatives().stream()
                        .filter(it -> shown.contains(it.id()))
                        .toList(),
                community.ended().stream().filter(it -> shown.contains(it.id())).toList(),
                end < all.size() ? all.get(end) : null);
    }
}
