package org.hito.firms.encounter.web;

import java.util.List;
import java.util.UUID;
import org.hito.firms.encounter.Encounters;
import org.hito.firms.encounter.Guest;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Firms at an encounter, for programs. */
@RestController
@RequestMapping("/api/encounters/{id}/guests")
class DoorApi {

    record Guests(List<Guest> items) {}

    private final Encounters encounters;
    private final DoorActs acts;

    DoorApi(Encounters encounters, DoorActs acts) {
        this.encounters = encounters;
        this.acts = acts;
    }

    /** By name. */
    @GetMapping
    Guests all(@PathVariable String id) {
        return new Guests(encounters.guests(encounters.get(of(id)).id()));
    }

    /** Who came. Of two marks of a firm the one that was made last counts, and the same one twice changes nothing. */
    @PostMapping
    Guests mark(@PathVariable String id, @RequestBody SentMarks sent) {
        return new Guests(acts.mark(of(id), sent));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.encounter-not-found");
    }
}
