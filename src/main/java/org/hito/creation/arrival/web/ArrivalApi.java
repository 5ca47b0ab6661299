package org.hito.creation.arrival.web;

import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.creation.arrival.Arrival;
import org.hito.creation.arrival.ArrivalRegister;
import org.hito.creation.arrival.AskToConfirm;
import org.hito.creation.arrival.BringInInitiativeStart;
import org.hito.creation.arrival.CorrectArrival;
import org.hito.creation.arrival.NotBroughtIn;
import org.hito.creation.arrival.PassedMilestone;
import org.hito.creation.arrival.RecordMinutes;
import org.hito.creation.phase.web.InitiativeJson;
import org.hito.creation.phase.web.InitiativeViews;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Phase;
import org.hito.platform.Ids;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Initiatives that lived before they came here, for programs. */
@RestController
@RequestMapping("/api/initiatives")
class ArrivalApi {

    /**
     * @param phase where it stood, or null where it operated already
     * @param item what the council was asked last, or null
     */
    record ArrivalJson(
            @Nullable Phase phase,
            UUID broughtBy,
            Instant broughtAt,
            @Nullable UUID item,
            Arrival.Confirmation confirmation,
            List<PassedJson> milestones) {

        static ArrivalJson of(Arrival it) {
            return new ArrivalJson(
                    it.phase(),
                    it.broughtBy(),
                    it.broughtAt(),
                    it.item(),
                    it.confirmation(),
                    it.passed().stream().map(PassedJson::of).toList());
        }
    }

    /**
     * @param decidedBy in words
     * @param files ids of documents
     */
    record PassedJson(Phase phase, LocalDate decided, String decidedBy, @Nullable String minutes, List<String> files) {

        static PassedJson of(PassedMilestone it) {
            return new PassedJson(it.phase(), it.day(), it.decidedBy(), it.minutes(), it.files());
        }
    }

    private final BringInInitiativeStart start;
    private final InitiativeViews views;
    private final InitiativeAccess access;
    private final ArrivalRegister arrivals;
    private final AskToConfirm ask;
    private final RecordMinutes minutes;
    private final CorrectArrival correction;

    ArrivalApi(
            BringInInitiativeStart start,
            InitiativeViews views,
            InitiativeAccess access,
            ArrivalRegister arrivals,
            AskToConfirm ask,
            RecordMinutes minutes,
            CorrectArrival correction) {
        this.start = start;
        this.views = views;
        this.access = access;
        this.arrivals = arrivals;
        this.ask = ask;
        this.minutes = minutes;
        this.correction = correction;
    }

    /** Brings in an initiative where it stands, by the form {@code bring-in-initiative}. */
    @PostMapping("/brought-in")
    ResponseEntity<InitiativeJson> bringIn(@RequestBody SentForm sent) {
        Initiative initiative = start.submitted(sent);
        return ResponseEntity.created(URI.create("/api/initiatives/" + initiative.id()))
                .body(views.of(initiative));
    }

    /** What is on record of its life before; 404 where it began here. */
    @GetMapping("/{id}/arrival")
    ArrivalJson arrival(@PathVariable String id) {
        return arrivals.of(access.visible(Ids.ofInitiative(id)).id())
                .map(ArrivalJson::of)
                .orElseThrow(NotBroughtIn::new);
    }

    /** Adds minutes and their files to a milestone decided before, by the form {@code record-minutes}. */
    @PostMapping("/{id}/arrival/minutes")
    PassedJson minutes(@PathVariable String id, @RequestBody SentForm sent) {
        return PassedJson.of(minutes.submitted(Ids.ofInitiative(id), sent));
    }

    /** Corrects where it stood and what lay behind it, by the form {@code correct-arrival}, until the council has confirmed it. */
    @PostMapping("/{id}/arrival/correction")
    ArrivalJson correct(@PathVariable String id, @RequestBody SentForm sent) {
        return ArrivalJson.of(correction.submitted(Ids.ofInitiative(id), sent));
    }

    /** Asks the council again to confirm what was brought in. */
    @PostMapping("/{id}/arrival/ask")
    ArrivalJson ask(@PathVariable String id) {
        ask.again(Ids.ofInitiative(id));
        return arrival(id);
    }
}
