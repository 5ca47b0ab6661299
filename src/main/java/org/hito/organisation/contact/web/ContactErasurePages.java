package org.hito.organisation.contact.web;

import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.erasure.Erasure;
import org.hito.identity.erasure.ErasureReason;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.EraseContact;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Previews what erasing a contact would remove and retain. */
@Controller
class ContactErasurePages {

    private final EraseContact erase;
    private final Organisations organisations;
    private final People people;

    ContactErasurePages(EraseContact erase, Organisations organisations, People people) {
        this.erase = erase;
        this.organisations = organisations;
        this.people = people;
    }

    /** @param whole whether to include the search results, which the page requests after it has loaded */
    @GetMapping("/contacts/{id}/erasure")
    String look(@PathVariable String id, @RequestParam(defaultValue = "false") boolean whole, Model model) {
        Contact contact = erase.seen(of(id));
        if (contact.status() == Contact.Status.ERASED) {
            return "redirect:" + erase.pageAfter(contact);
        }
        Erasure.ErasurePreview erasurePreview = whole ? erase.look(contact.id()) : null;
        String firm = organisations.known(contact.organisation()).name();
        model.addAttribute(
                "name",
                erasurePreview == null || erasurePreview.words().isEmpty()
                        ? firm
                        : erasurePreview.words().get(0) + " · " + firm);
        model.addAttribute("about", contact.id());
        model.addAttribute("back", erase.pageAfter(contact));
        model.addAttribute("send", "/contacts/" + contact.id() + "/erase");
        model.addAttribute("look", "/contacts/" + contact.id() + "/erasure");
        model.addAttribute("outlook", erasurePreview);
        model.addAttribute("grounds", ErasureReason.values());
        model.addAttribute("hindrance", erase.mayErase(contact) ? null : "problem.role-needed.ADMINISTRATOR");
        model.addAttribute("mayHold", people.current().has(Role.ADMINISTRATOR));
        return "admin/erasure";
    }

    /** Redirects to the organisation if the user reloads the form's response. */
    @GetMapping("/contacts/{id}/erase")
    String back(@PathVariable String id) {
        return "redirect:" + erase.pageAfter(erase.seen(of(id)));
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.contact-not-found");
    }
}
