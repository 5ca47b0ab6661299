package org.hito.publication.network;

import java.net.URI;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Another community whose public data this instance fetches.
 *
 * @param address the URL of its data
 * @param askedAt the time of the last request
 * @param toldAt the time of the last successful response
 * @param told the data of that response; null if there never was one
 * @param trouble the message key that explains why the last request failed, or null
 */
public record Neighbour(
        UUID id,
        String address,
        @Nullable Instant askedAt,
        @Nullable Instant toldAt,
        @Nullable CommunitySnapshot told,
        @Nullable String trouble) {

    /** Returns the URL of the community's public HTML page. */
    public String page() {
        return URI.create(address).resolve(".").resolve("../public").toString();
    }

    public String host() {
        return URI.create(address).getAuthority();
    }
}
