package org.hito.admin.web;

import java.util.Locale;
import org.hito.admin.Incidents;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.database.DiskRoom;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Steps that the process has given up. */
@Controller
@RequestMapping("/incidents")
class IncidentPages {

    private static final String PAGE = "redirect:/incidents";

    private final Incidents incidents;
    private final People people;
    private final DiskRoom room;

    IncidentPages(Incidents incidents, People people, DiskRoom room) {
        this.room = room;
        this.incidents = incidents;
        this.people = people;
    }

    @GetMapping
    String show(Locale language, Model model) {
        model.addAttribute("incidents", incidents.all(language));
        model.addAttribute("room", room);
        model.addAttribute("mayRetry", people.current().has(Role.ADMINISTRATOR));
        return "upkeep/incidents";
    }

    /** Whoever reloads the answer to a form comes back here. */
    @GetMapping("/{id}/retry")
    String back() {
        return PAGE;
    }

    @PostMapping("/{id}/retry")
    String retry(@PathVariable String id, RedirectAttributes redirect) {
        incidents.retry(id);
        redirect.addFlashAttribute("notice", "upkeep.incidents.retried");
        return PAGE;
    }
}
