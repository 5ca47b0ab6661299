package org.hito.firms.deal.web;

import org.hito.firms.encounter.EncounterChange;
import org.hito.firms.encounter.EncounterChanges;
import org.hito.firms.encounter.Encounters;
import org.hito.platform.PageOf;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Lists the changes to an encounter and its results. */
@RestController
class EncounterChangeApi {
    private final Encounters encounters;
    private final EncounterChanges changes;

    EncounterChangeApi(Encounters encounters, EncounterChanges changes) {
        this.encounters = encounters;
        this.changes = changes;
    }

    /** How the encounter, its contacts and its deals stood before, the last change first. */
    @GetMapping("/api/encounters/{id}/changes")
    PageOf<EncounterChange> changes(@PathVariable String id) {
        return new PageOf<>(changes.of(encounters.get(EncounterApi.of(id)).id()), null);
    }
}
