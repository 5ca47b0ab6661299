package org.hito.firms.network.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.firms.network.FirmNetwork;
import org.hito.firms.network.FirmNetworks;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for networks of firms. */
@RestController
class FirmNetworkApi {

    private final FirmNetworks networks;

    FirmNetworkApi(FirmNetworks networks) {
        this.networks = networks;
    }

    @GetMapping("/api/initiatives/{id}/networks")
    @Operation(summary = "List the firm networks of an initiative, newest first")
    PageOf<FirmNetwork> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(networks.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), FirmNetwork::id);
    }

    @GetMapping("/api/networks/{id}")
    @Operation(summary = "Read a firm network")
    FirmNetwork one(@PathVariable String id) {
        return networks.get(of(id));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.firm-network-not-found");
    }
}
