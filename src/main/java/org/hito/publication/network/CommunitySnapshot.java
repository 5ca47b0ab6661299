package org.hito.publication.network;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import org.hito.publication.open.CommunityTotals;
import org.hito.publication.open.PublicCommunity;
import org.jspecify.annotations.Nullable;

/**
 * The stored copy of part of the public data that was fetched from another community's server.
 *
 * @param on the date of its metrics; null if it has published nothing
 */
@Schema(name = "ToldByCommunity")
public record CommunitySnapshot(String community, @Nullable LocalDate on, CommunityTotals totals) {

    public static CommunitySnapshot of(PublicCommunity it) {
        return new CommunitySnapshot(it.community(), it.on(), it.totals());
    }
}
