package org.hito.organisation.contact.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.identity.erasure.Erasure;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.contact.EraseContact;
import org.hito.organisation.contact.EraseEarlierContacts;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoints for contacts, for the teams of initiatives in which the organisation participates. Request bodies
 * follow the form {@code record-contact}.
 */
@RestController
class ContactApi {

    private final Contacts contacts;
    private final EraseContact erase;
    private final ContactJson json;

    ContactApi(Contacts contacts, EraseContact erase, ContactJson json) {
        this.erase = erase;
        this.contacts = contacts;
        this.json = json;
    }

    @GetMapping("/api/actors/{id}/contacts")
    @Operation(
            summary = "List an organisation's contacts with their consent, oldest first",
            description = "The names of contacts who withdrew their consent are hidden.")
    PageOf<ContactJson.ContactResponse> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(contacts.of(organisation(id)), after, PageLimit.of(limit), Contact::id)
                .map(json::view);
    }

    @GetMapping("/api/actors/{id}/earlier-contacts")
    @Operation(summary = "List the people whom forms named before consent was collected")
    EraseEarlierContacts.Earlier earlier(@PathVariable String id) {
        return new EraseEarlierContacts.Earlier(contacts.earlier(organisation(id)));
    }

    @GetMapping("/api/contacts/{id}")
    @Operation(summary = "Read a contact person")
    ContactJson.ContactResponse contact(@PathVariable String id) {
        return json.view(contacts.get(of(id)));
    }

    @GetMapping("/api/contacts/{id}/erasure")
    @Operation(summary = "Preview which of a contact's data an erasure would remove")
    Erasure.ErasurePreview look(@PathVariable String id) {
        return erase.look(of(id));
    }

    private static UUID organisation(String id) {
        return Ids.of(id, "problem.actor-not-found");
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.contact-not-found");
    }
}
