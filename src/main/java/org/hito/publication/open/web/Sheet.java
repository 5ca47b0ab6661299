package org.hito.publication.open.web;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.publication.open.PublicCommunity;
import org.hito.publication.open.PublicCommunity.Ended;
import org.hito.publication.open.PublicCommunity.Told;
import org.jspecify.annotations.Nullable;

/**
 * As many initiatives of a community as one page shows: first those that go on, then those that have ended.
 *
 * @param next the one with which the following page begins, null on the last
 */
record Sheet(List<Told> initiatives, List<Ended> ended, @Nullable UUID next) {

    /** @param from the first one; the list begins anew where it is public no more, or none is named */
    static Sheet of(PublicCommunity community, @Nullable UUID from, int most) {
        List<UUID> all = Stream.concat(
                        community.initiatives().stream().map(Told::id),
                        community.ended().stream().map(Ended::id))
                .toList();
        int begin = from == null ? 0 : Math.max(0, all.indexOf(from));
        int end = Math.min(all.size(), begin + most);
        List<UUID> shown = all.subList(begin, end);
        return new Sheet(
                community.initiatives().stream()
                        .filter(it -> shown.contains(it.id()))
                        .toList(),
                community.ended().stream().filter(it -> shown.contains(it.id())).toList(),
                end < all.size() ? all.get(end) : null);
    }
}
