package org.hito.firms.deal.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.firms.event.FirmEventChange;
import org.hito.firms.event.FirmEventChanges;
import org.hito.firms.event.FirmEvents;
import org.hito.platform.sql.PageOf;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Lists the changes to a firm event and its results. */
@RestController
class FirmEventChangeApi {
    private final FirmEvents firmEvents;
    private final FirmEventChanges changes;

    FirmEventChangeApi(FirmEvents firmEvents, FirmEventChanges changes) {
        this.firmEvents = firmEvents;
        this.changes = changes;
    }

    @GetMapping("/api/encounters/{id}/changes")
    @Operation(
            operationId = "encounterChange_changes",
            summary = "List the changes to an encounter, its contacts and its sales")
    PageOf<FirmEventChange> changes(@PathVariable String id) {
        return new PageOf<>(changes.of(firmEvents.get(FirmEventApi.of(id)).id()), null);
    }
}
