package org.hito.admin.web;

import java.util.List;
import java.util.Locale;
import org.hito.admin.Incidents;
import org.hito.platform.database.DiskSpace;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.external.ExternalTasks;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;

/** The page that lists failed process steps. */
@Controller
@RequestMapping("/incidents")
class IncidentPages {

    private static final String PAGE = "redirect:/incidents";

    private final Incidents incidents;
    private final DiskSpace diskSpace;
    private final ExternalTasks externalTasks;
    private final Assignees assignees;

    IncidentPages(Incidents incidents, DiskSpace diskSpace, ExternalTasks externalTasks, Assignees assignees) {
        this.diskSpace = diskSpace;
        this.externalTasks = externalTasks;
        this.incidents = incidents;
        this.assignees = assignees;
    }

    @GetMapping
    String show(Locale language, Model model) {
        List<Incidents.Incident> all = incidents.all(language);
        model.addAttribute("incidents", all);
        model.addAttribute("modelFailed", all.stream().anyMatch(Incidents.Incident::modelError));
        model.addAttribute("externalTasks", externalTasks.waiting(language));
        model.addAttribute("room", diskSpace);
        model.addAttribute("mayRetry", all.stream().anyMatch(it -> !it.may().isEmpty()));
        model.addAttribute(
                "assignees",
                all.stream().anyMatch(it -> it.may().contains("reassign")) ? assignees.people() : List.of());
        return "admin/incidents";
    }

    /** Redirects to the list if the user reloads the response to a form. */
    @GetMapping("/{id}/retry")
    String back() {
        return PAGE;
    }
}
