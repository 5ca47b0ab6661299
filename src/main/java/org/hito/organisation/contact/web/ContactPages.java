package org.hito.organisation.contact.web;

import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.contact.InviteContact;
import org.hito.organisation.contact.InviteContact.Invitation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** Lists an organisation's contacts, and shows the link of an invitation. */
@Controller
class ContactPages {

    private final Contacts contacts;
    private final InviteContact invite;
    private final Organisations organisations;
    private final ContactJson json;
    private final Commands commands;

    ContactPages(
            Contacts contacts, InviteContact invite, Organisations organisations, ContactJson json, Commands commands) {
        this.contacts = contacts;
        this.invite = invite;
        this.organisations = organisations;
        this.json = json;
        this.commands = commands;
    }

    @GetMapping("/actors/{id}/contacts")
    String list(@PathVariable String id, Model model) {
        return list(organisation(id), model);
    }

    private String list(UUID organisation, Model model) {
        model.addAttribute("invites", invite.invites(organisations.get(organisation)));
        model.addAttribute(
                "contacts", contacts.of(organisation).stream().map(json::view).toList());
        model.addAttribute("organisation", organisations.get(organisation));
        model.addAttribute("earlier", contacts.earlier(organisation));
        return "actor/contacts";
    }

    /** A link to hand over is shown by this answer: what passes through a redirect is kept in the session. */
    @PostMapping("/contacts/{id}/invitation")
    String invite(@PathVariable String id, Model model, RedirectAttributes flash) {
        Invitation made = commands.run(InviteContact.class, Target.of(of(id)));
        if (made.path() == null) {
            flash.addFlashAttribute("notice", "actor.contact.invited");
            return "redirect:" + contacts.page(made.contact());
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

    private static UUID organisation(String id) {
        return Ids.of(id, "problem.actor-not-found");
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.contact-not-found");
    }
}
