package org.hito.firms.deal.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.firms.event.EncounterChange;
import org.hito.firms.event.EncounterChanges;
import org.hito.firms.event.Encounters;
import org.hito.platform.PageOf;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Lists the changes to a firm event and its results. */
@RestController
class EncounterChangeApi {
    private final Encounters encounters;
    private final EncounterChanges changes;

    EncounterChangeApi(Encounters encounters, EncounterChanges changes) {
        this.encounters = encounters;
        this.changes = changes;
    }

    @GetMapping("/api/encounters/{id}/changes")
    @Operation(operationId = "encounterChange_changes", summary = "List the changes to an encounter, its contacts and its sales")
    PageOf<EncounterChange> changes(@PathVariable String id) {
        return new PageOf<>(changes.of(encounters.get(EncounterApi.of(id)).id()), null);
    }
}
