package org.hito.firms.network.web;

import java.net.URI;
import java.util.UUID;
import org.hito.firms.network.FirmNetwork;
import org.hito.firms.network.FirmNetworks;
import org.hito.firms.network.FoundNetwork;
import org.hito.firms.network.JoinNetwork;
import org.hito.firms.network.LeaveNetwork;
import org.hito.firms.network.RecordNetworkEvent;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.workflow.task.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Networks of firms, for programs. */
@RestController
class FirmNetworkApi {

    private final FirmNetworks networks;
    private final FoundNetwork found;
    private final JoinNetwork join;
    private final LeaveNetwork leave;
    private final RecordNetworkEvent record;

    FirmNetworkApi(
            FirmNetworks networks,
            FoundNetwork found,
            JoinNetwork join,
            LeaveNetwork leave,
            RecordNetworkEvent record) {
        this.networks = networks;
        this.found = found;
        this.join = join;
        this.leave = leave;
        this.record = record;
    }

    /** Newest first. */
    @GetMapping("/api/initiatives/{id}/networks")
    PageOf<FirmNetwork> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(networks.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), FirmNetwork::id);
    }

    /** By the form {@code found-network}. */
    @PostMapping("/api/initiatives/{id}/networks")
    ResponseEntity<FirmNetwork> found(@PathVariable String id, @RequestBody SentForm sent) {
        FirmNetwork made = found.submitted(Ids.ofInitiative(id), sent);
        return ResponseEntity.created(URI.create("/api/networks/" + made.id())).body(made);
    }

    @GetMapping("/api/networks/{id}")
    FirmNetwork one(@PathVariable String id) {
        return networks.get(of(id));
    }

    /** A firm joins, by the form {@code join-network}. */
    @PostMapping("/api/networks/{id}/join")
    FirmNetwork join(@PathVariable String id, @RequestBody SentForm sent) {
        return join.submitted(of(id), sent);
    }

    /** A firm leaves, by the form {@code leave-network}. */
    @PostMapping("/api/networks/{id}/leave")
    FirmNetwork leave(@PathVariable String id, @RequestBody SentForm sent) {
        return leave.submitted(of(id), sent);
    }

    /** A meeting, or what was done together, by the form {@code record-network-event}. */
    @PostMapping("/api/networks/{id}/events")
    FirmNetwork record(@PathVariable String id, @RequestBody SentForm sent) {
        return record.submitted(of(id), sent);
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.firm-network-not-found");
    }
}
