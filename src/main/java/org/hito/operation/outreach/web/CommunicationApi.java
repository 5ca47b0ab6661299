package org.hito.operation.outreach.web;

import io.swagger.v3.oas.annotations.Operation;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.operation.outreach.Communication;
import org.hito.operation.outreach.Communications;
import org.hito.operation.outreach.Means;
import org.hito.operation.outreach.PlannedCommunication;
import org.hito.operation.outreach.PublicAudience;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for an initiative's past and planned communications. */
@RestController
@RequestMapping("/api/initiatives/{id}/communications")
class CommunicationApi {

    private final Communications communications;

    CommunicationApi(Communications communications) {
        this.communications = communications;
    }

    /** @param material ids of documents */
    record CommunicationJson(
            UUID id,
            PublicAudience audience,
            List<Means> means,
            String told,
            LocalDate on,
            int reach,
            List<String> material) {

        static CommunicationJson of(Communication it) {
            return new CommunicationJson(
                    it.id(), it.audience(), it.means(), it.told(), it.onDay(), it.reach(), it.material());
        }
    }

    @GetMapping
    @Operation(summary = "List the communications of an initiative, newest first")
    PageOf<CommunicationJson> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        return PageOf.of(communications.of(Ids.ofInitiative(id)), after, rows, Communication::id)
                .map(CommunicationJson::of);
    }

    @GetMapping("/planned")
    @Operation(summary = "List the next planned communication for each audience")
    List<PlannedCommunication> planned(@PathVariable String id) {
        return communications.planned(Ids.ofInitiative(id));
    }

    @Component
    static class View implements ApiView<Communication, CommunicationJson> {

        @Override
        public CommunicationJson view(Communication communication) {
            return CommunicationJson.of(communication);
        }
    }
}
