package org.hito.publication.network.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.publication.network.CommunitySnapshot;
import org.hito.publication.network.Neighbour;
import org.hito.publication.network.Neighbours;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists the other communities in the network. */
@RestController
@RequestMapping("/api/communities")
class NetworkApi implements ApiView<Neighbour, NetworkApi.CommunityJson> {

    private final Neighbours neighbours;

    NetworkApi(Neighbours neighbours) {
        this.neighbours = neighbours;
    }

    /**
     * @param address the URL of its data
     * @param told its last fetched data; null if it never responded
     * @param toldAt when those data were fetched
     * @param answers whether the last request succeeded
     */
    record CommunityJson(
            UUID id,
            String address,
            @Nullable CommunitySnapshot told,
            @Nullable Instant toldAt,
            boolean answers) {

        static CommunityJson of(Neighbour it) {
            return new CommunityJson(
                    it.id(), it.address(), it.told(), it.toldAt(), it.told() != null && it.trouble() == null);
        }
    }

    @GetMapping
    @Operation(summary = "List the other communities that this one follows")
    PageOf<CommunityJson> list(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        return PageOf.of(neighbours.all(), after, rows, Neighbour::id).map(CommunityJson::of);
    }

    @Override
    public CommunityJson view(Neighbour neighbour) {
        return CommunityJson.of(neighbour);
    }
}
