package org.hito.creation.direction.web;

import org.hito.creation.direction.DirectedInitiative;
import org.hito.creation.direction.Naming;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Shows who directs an initiative. */
@Controller
@RequestMapping("/initiatives/{id}/direction")
class DirectionPages {

    private final Naming naming;
    private final DirectionViews views;
    private final InitiativeAccess access;

    DirectionPages(Naming naming, DirectionViews views, InitiativeAccess access) {
        this.naming = naming;
        this.views = views;
        this.access = access;
    }

    @GetMapping
    String direction(@PathVariable String id, Model model) {
        Initiative initiative = naming.visible(Ids.ofInitiative(id));
        model.addAttribute("shown", views.view(new DirectedInitiative(initiative)));
        model.addAttribute("opens", access.seesMoreThanName(initiative));
        return "creation/direction";
    }
}
