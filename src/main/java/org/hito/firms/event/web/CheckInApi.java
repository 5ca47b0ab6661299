package org.hito.firms.event.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.firms.event.CheckInGuests;
import org.hito.firms.event.FirmEvents;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for the guest list of a firm event. */
@RestController
@RequestMapping("/api/encounters/{id}/guests")
class CheckInApi {

    private final FirmEvents firmEvents;

    CheckInApi(FirmEvents firmEvents) {
        this.firmEvents = firmEvents;
    }

    @GetMapping
    @Operation(operationId = "door_all", summary = "List the guests of an encounter by name")
    CheckInGuests.Guests all(@PathVariable String id) {
        return new CheckInGuests.Guests(firmEvents.guests(firmEvents.get(of(id)).id()));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.encounter-not-found");
    }
}
