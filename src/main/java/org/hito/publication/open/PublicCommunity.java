package org.hito.publication.open;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.hito.publication.page.PublicPage;
import org.jspecify.annotations.Nullable;

/**
 * A community's public data, for both its public page and its JSON. {@code src/docs/community.schema.json} defines the
 * format.
 *
 * @param schema the name and version of the format
 * @param on the date of its latest metrics; null if nothing is public
 * @param initiatives ordered by name
 * @param ended initiatives that operated and were closed regularly, with their last page; they are not in the totals
 */
public record PublicCommunity(
        String schema,
        String community,
        @Nullable LocalDate on,
        CommunityTotals totals,
        List<PublicInitiative> initiatives,
        List<Ended> ended) {

    public static final String SCHEMA = "urn:hito:public-community:1";

    /**
     * @param path the path of its page, relative to the community's address
     * @param digest the SHA-256 hash of {@code page} as canonical JSON (RFC 8785)
     */
    public record PublicInitiative(UUID id, String path, LocalDate approvedOn, String digest, PublicPage page) {}

    /** The last public page of an initiative that has ended. */
    public record Ended(
            UUID id, String path, LocalDate endedOn, LocalDate approvedOn, String digest, PublicPage page) {}

    static PublicCommunity of(String community, List<PublicInitiative> initiatives, List<Ended> ended) {
        return new PublicCommunity(
                SCHEMA,
                community,
                initiatives.stream()
                        .map(it -> it.page().on())
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                CommunityTotals.of(
                        initiatives.stream().map(it -> it.page().figures()).toList()),
                initiatives,
                ended);
    }
}
