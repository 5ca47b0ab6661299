package org.hito.organisation.contact.web;

import java.util.UUID;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.contact.InviteContact;
import org.hito.organisation.contact.InviteContact.Invitation;
import org.hito.organisation.contact.RecordContact;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.hito.workflow.task.StartFormPage;
import org.hito.workflow.task.StartFormPage.Around;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** People of an organisation, and the form that records one with the consent. */
@Controller
class ContactPages {

    private final Contacts contacts;
    private final RecordContact record;
    private final InviteContact invite;
    private final Organisations organisations;
    private final ContactJson json;
    private final StartFormPage page;

    ContactPages(
            Contacts contacts,
            RecordContact record,
            InviteContact invite,
            Organisations organisations,
            ContactJson json,
            StartFormPage page) {
        this.contacts = contacts;
        this.record = record;
        this.invite = invite;
        this.organisations = organisations;
        this.json = json;
        this.page = page;
    }

    @GetMapping("/actors/{id}/contacts")
    String list(@PathVariable String id, Model model) {
        return list(organisation(id), model);
    }

    private String list(UUID organisation, Model model) {
        model.addAttribute("invites", invite.invites(organisations.get(organisation)));
        model.addAttribute(
                "contacts", contacts.of(organisation).stream().map(json::of).toList());
        model.addAttribute("organisation", organisations.get(organisation));
        model.addAttribute("earlier", contacts.earlier(organisation));
        return "actor/contacts";
    }

    @PostMapping("/actors/{id}/earlier-contacts/erase")
    String eraseEarlier(@PathVariable String id, RedirectAttributes flash) {
        UUID organisation = organisation(id);
        contacts.eraseEarlier(organisation);
        flash.addFlashAttribute("notice", "actor.contact.erased");
        return "redirect:/actors/" + organisation + "/contacts";
    }

    @GetMapping("/actors/{id}/contacts/new")
    String blank(@PathVariable String id, Model model) {
        UUID organisation = organisation(id);
        return page.blank(around(organisation), record.handed(organisation), model);
    }

    @PostMapping("/actors/{id}/contacts/new")
    String record(@PathVariable String id, NativeWebRequest request, Model model, RedirectAttributes flash) {
        UUID organisation = organisation(id);
        return page.sent(around(organisation), record.handed(organisation), request, model, data -> {
            record.submitted(organisation, data);
            flash.addFlashAttribute("notice", "actor.contact.recorded");
            return "redirect:/actors/" + organisation + "/contacts";
        });
    }

    /** A link to hand over is shown by this answer: what passes through a redirect is kept in the session. */
    @PostMapping("/contacts/{id}/invitation")
    String invite(@PathVariable String id, Model model, RedirectAttributes flash) {
        Invitation made = invite.invite(of(id));
        if (made.path() == null) {
            return done(made.contact(), "actor.contact.invited", flash);
        }
        model.addAttribute(
                "link", ServletUriComponentsBuilder.fromCurrentContextPath().toUriString() + made.path());
        return list(made.contact().organisation(), model);
    }

    /** Whoever reloads that answer, or changes its language, comes back to the contacts. */
    @GetMapping("/contacts/{id}/invitation")
    String back(@PathVariable String id) {
        return "redirect:/actors/" + contacts.get(of(id)).organisation() + "/contacts";
    }

    @PostMapping("/contacts/{id}/invitation/end")
    String end(@PathVariable String id, RedirectAttributes flash) {
        return done(invite.end(of(id)), "actor.contact.access-ended", flash);
    }

    @PostMapping("/contacts/{id}/withdraw")
    String withdraw(@PathVariable String id, RedirectAttributes flash) {
        return done(contacts.withdraw(of(id)), "actor.contact.withdrawn", flash);
    }

    private static String done(Contact contact, String notice, RedirectAttributes flash) {
        flash.addFlashAttribute("notice", notice);
        return "redirect:/actors/" + contact.organisation() + "/contacts";
    }

    private Around around(UUID organisation) {
        String name = organisations.get(organisation).name();
        String path = "/actors/" + organisation + "/contacts";
        return new Around(
                "actor.contact.new",
                null,
                "actor.contact.do",
                name,
                path + "/new",
                false,
                new Around.Crumb(path, name),
                null);
    }

    private static UUID organisation(String id) {
        return Ids.of(id, "problem.actor-not-found");
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.contact-not-found");
    }
}
