package org.hito.organisation.contact.web;

import jakarta.servlet.http.HttpServletResponse;
import org.hito.command.NotACommand;
import org.hito.organisation.contact.ConsentLinks;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.ReachableContacts;
import org.hito.organisation.register.Organisations;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The page at the link in a contact's mails, which shows their consent. Only its button withdraws it; opening it changes
 * nothing.
 */
@Controller
@RequestMapping("/consents/{secret}")
class ContactConsentPages {

    private final ConsentLinks links;
    private final Organisations organisations;
    private final MessageSource texts;
    private final ReachableContacts contacts;

    ContactConsentPages(
            ConsentLinks links, Organisations organisations, MessageSource texts, ReachableContacts contacts) {
        this.links = links;
        this.organisations = organisations;
        this.texts = texts;
        this.contacts = contacts;
    }

    @GetMapping
    String read(@PathVariable String secret, HttpServletResponse response, Model model) {
        Contact contact = links.contactOf(secret);
        addPrivacyHeaders(response);
        model.addAttribute("contact", contact);
        model.addAttribute("firm", organisations.name(contact.organisation()));
        model.addAttribute("consentText", texts.getMessage(contact.text(), LocaleContextHolder.getLocale()));
        model.addAttribute("secret", secret);
        model.addAttribute(
                "others",
                contacts.consentsOf(contact).stream()
                        .filter(it -> it.purpose() != contact.purpose())
                        .toList());
        return "organisation/consent";
    }

    @NotACommand(value = NotACommand.Reason.SECRET_LINK, api = "POST /api/contacts/{id}/withdraw")
    @PostMapping("/stop")
    String stop(
            @PathVariable String secret,
            @RequestParam(defaultValue = "false") boolean all,
            HttpServletResponse response) {
        links.withdraw(secret, all);
        addPrivacyHeaders(response);
        return "redirect:/consents/{secret}";
    }

    /** The URL is a secret, so it must not be cached, indexed or sent as a referrer. */
    private static void addPrivacyHeaders(HttpServletResponse response) {
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Robots-Tag", "noindex");
        response.setHeader("Referrer-Policy", "no-referrer");
    }
}
