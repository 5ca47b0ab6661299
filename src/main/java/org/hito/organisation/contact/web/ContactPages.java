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

/** The page that invites an organisation's contact person to an account. It shows the link if it cannot be mailed. */
@Controller
class ContactPages {

    private final Contacts contacts;
    private final Organisations organisations;
    private final Commands commands;

    ContactPages(Contacts contacts, Organisations organisations, Commands commands) {
        this.contacts = contacts;
        this.organisations = organisations;
        this.commands = commands;
    }

    /** Shows the link in this response rather than after a redirect, because flash attributes are stored in the session. */
    @PostMapping("/contacts/{id}/invitation")
    String invite(@PathVariable String id, Model model, RedirectAttributes flash) {
        Invitation made = commands.run(InviteContact.class, Target.of(of(id)));
        if (made.path() == null) {
            flash.addFlashAttribute("notice", "actor.contact.invited");
            return "redirect:" + contacts.page(made.contact());
        }
        model.addAttribute(
                "link", ServletUriComponentsBuilder.fromCurrentContextPath().toUriString() + made.path());
        model.addAttribute("organisation", organisations.get(made.contact().organisation()));
        return "organisation/contact-link";
    }

    /** Redirects to the contacts if the user reloads that response or switches its language. */
    @GetMapping("/contacts/{id}/invitation")
    String back(@PathVariable String id) {
        return "redirect:" + contacts.page(contacts.get(of(id)));
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.contact-not-found");
    }
}
