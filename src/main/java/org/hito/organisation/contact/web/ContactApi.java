package org.hito.organisation.contact.web;

import io.swagger.v3.oas.annotations.Operation;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.identity.erasure.Erasure;
import org.hito.identity.erasure.Ground;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.contact.EraseContact;
import org.hito.organisation.contact.InviteContact;
import org.hito.organisation.contact.RecordContact;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Contacts by API, for the teams of initiatives in which the organisation takes part; what is sent is {@code record-contact}. */
@RestController
class ContactApi {

    private final Contacts contacts;
    private final RecordContact record;
    private final InviteContact invite;
    private final EraseContact erase;
    private final ContactJson json;

    ContactApi(Contacts contacts, RecordContact record, InviteContact invite, EraseContact erase, ContactJson json) {
        this.erase = erase;
        this.contacts = contacts;
        this.record = record;
        this.invite = invite;
        this.json = json;
    }

    @GetMapping("/api/actors/{id}/contacts")
    @Operation(
            summary =
                    "People of the organisation with their consent, oldest first; without those who withdrew it by name")
    PageOf<ContactJson.Told> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(contacts.of(organisation(id)), after, PageLimit.of(limit), Contact::id)
                .map(json::of);
    }

    record Earlier(List<String> items) {}

    @GetMapping("/api/actors/{id}/earlier-contacts")
    @Operation(summary = "People whom a form named before anybody was asked for consent, as they stand there")
    Earlier earlier(@PathVariable String id) {
        return new Earlier(contacts.earlier(organisation(id)));
    }

    @PostMapping("/api/actors/{id}/earlier-contacts/erase")
    @Operation(summary = "Erases the people whom a form named before anybody was asked for consent")
    Earlier eraseEarlier(@PathVariable String id) {
        UUID organisation = organisation(id);
        contacts.eraseEarlier(organisation);
        return earlier(id);
    }

    @PostMapping("/api/actors/{id}/contacts")
    ResponseEntity<ContactJson.Told> record(@PathVariable String id, @RequestBody SentForm sent) {
        Contact made = record.submitted(organisation(id), sent);
        return ResponseEntity.created(URI.create("/api/contacts/" + made.id())).body(json.of(made));
    }

    @GetMapping("/api/contacts/{id}")
    ContactJson.Told contact(@PathVariable String id) {
        return json.of(contacts.get(of(id)));
    }

    /** @param path where the person sets a password, for whoever hands it over; null where a mail tells it */
    record Invited(ContactJson.Told contact, @Nullable String path, Instant expiresAt) {}

    @PostMapping("/api/contacts/{id}/invitation")
    @ResponseStatus(HttpStatus.CREATED)
    @Operation(
            summary = "Gives the person an account that shows what is the organisation's own; again for another link")
    Invited invite(@PathVariable String id) {
        InviteContact.Invitation made = invite.invite(of(id));
        return new Invited(json.of(made.contact()), made.path(), made.expiresAt());
    }

    @DeleteMapping("/api/contacts/{id}/invitation")
    @Operation(summary = "Closes that account; the consent stays")
    ContactJson.Told end(@PathVariable String id) {
        return json.of(invite.end(of(id)));
    }

    @PostMapping("/api/contacts/{id}/withdraw")
    @Operation(summary = "The person withdraws the consent: nobody sees who it is any more")
    ContactJson.Told withdraw(@PathVariable String id) {
        return json.of(contacts.withdraw(of(id)));
    }

    @PostMapping("/api/contacts/{id}/erase")
    @Operation(summary = "Who the person is goes for good; that somebody consented stays verifiable")
    ContactJson.Told erase(@PathVariable String id) {
        return json.of(erase.execute(of(id), Ground.REQUEST));
    }

    @GetMapping("/api/contacts/{id}/erasure")
    @Operation(summary = "What would be erased of the person, and what stays")
    Erasure.Outlook look(@PathVariable String id) {
        return erase.look(of(id));
    }

    private static UUID organisation(String id) {
        return Ids.of(id, "problem.actor-not-found");
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.contact-not-found");
    }
}
