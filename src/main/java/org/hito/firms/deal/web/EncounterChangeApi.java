package org.hito.firms.deal.web;

import java.util.List;
import org.hito.firms.deal.CorrectContact;
import org.hito.firms.deal.CorrectDeal;
import org.hito.firms.encounter.CallOffEncounter;
import org.hito.firms.encounter.ChangeEncounter;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.EncounterChange;
import org.hito.firms.encounter.EncounterChanges;
import org.hito.firms.encounter.Encounters;
import org.hito.firms.encounter.Guest;
import org.hito.firms.encounter.InviteFirms;
import org.hito.firms.encounter.NoteGuest;
import org.hito.platform.PageOf;
import org.hito.command.SentForm;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** What is changed about an encounter after it was convened, and what was recorded of it wrongly, for programs. */
@RestController
class EncounterChangeApi {
    private final Encounters encounters;
    private final EncounterChanges changes;
    private final ChangeEncounter change;
    private final CallOffEncounter callOff;
    private final InviteFirms invite;
    private final NoteGuest noteGuest;
    private final CorrectContact correctContact;
    private final CorrectDeal correctDeal;

    EncounterChangeApi(
            Encounters encounters,
            EncounterChanges changes,
            ChangeEncounter change,
            CallOffEncounter callOff,
            InviteFirms invite,
            NoteGuest noteGuest,
            CorrectContact correctContact,
            CorrectDeal correctDeal) {
        this.encounters = encounters;
        this.changes = changes;
        this.change = change;
        this.callOff = callOff;
        this.invite = invite;
        this.noteGuest = noteGuest;
        this.correctContact = correctContact;
        this.correctDeal = correctDeal;
    }

    /** How the encounter, its contacts and its deals stood before, the last change first. */
    @GetMapping("/api/encounters/{id}/changes")
    PageOf<EncounterChange> changes(@PathVariable String id) {
        return new PageOf<>(changes.of(encounters.get(EncounterApi.of(id)).id()), null);
    }

    /** By the form {@code change-encounter}; firms that come are told. */
    @PostMapping("/api/encounters/{id}/changes")
    Encounter change(@PathVariable String id, @RequestBody SentForm sent) {
        return change.submitted(EncounterApi.of(id), sent);
    }

    /** By the form {@code call-off-encounter}, until its first day; firms are told, and its tasks end. */
    @PostMapping("/api/encounters/{id}/call-off")
    Encounter callOff(@PathVariable String id, @RequestBody SentForm sent) {
        return callOff.submitted(EncounterApi.of(id), sent);
    }

    /** By the form {@code invite-firms}; answers with the whole list. */
    @PostMapping("/api/encounters/{id}/invitations")
    @ResponseStatus(HttpStatus.CREATED)
    PageOf<Guest> invite(@PathVariable String id, @RequestBody SentForm sent) {
        List<Guest> all = invite.submitted(EncounterApi.of(id), sent);
        return new PageOf<>(all, null);
    }

    /** By the form {@code note-guest}: what a firm said otherwise than by its link, or that it is taken off; answers with the whole list. */
    @PostMapping("/api/encounters/{id}/answers")
    PageOf<Guest> noteGuest(@PathVariable String id, @RequestBody SentForm sent) {
        return new PageOf<>(noteGuest.submitted(EncounterApi.of(id), sent), null);
    }

    /** By the form {@code correct-contact}, which also takes it away. */
    @PostMapping("/api/agreed-contacts/{id}/correction")
    EncounterChange correctContact(@PathVariable String id, @RequestBody SentForm sent) {
        return correctContact.submitted(EncounterApi.of(id), sent);
    }

    /** By the form {@code correct-deal}, which also takes it away; sums follow. */
    @PostMapping("/api/deals/{id}/correction")
    EncounterChange correctDeal(@PathVariable String id, @RequestBody SentForm sent) {
        return correctDeal.submitted(EncounterApi.of(id), sent);
    }
}
