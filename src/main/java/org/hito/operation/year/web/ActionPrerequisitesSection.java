package org.hito.operation.year.web;

import java.util.List;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.ActionLinks;
import org.hito.operation.year.ActionStart;
import org.hito.operation.year.WaitingActions;
import org.hito.operation.year.Year;
import org.hito.results.start.StartingPoints;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds to an action's page what the action waits for, what it starts from and what it is linked to. */
@Component
class ActionPrerequisitesSection {

    private final ActionStart start;
    private final WaitingActions waiting;
    private final StartingPoints points;
    private final ActionLinks links;

    ActionPrerequisitesSection(ActionStart start, WaitingActions waiting, StartingPoints points, ActionLinks links) {
        this.start = start;
        this.waiting = waiting;
        this.points = points;
        this.links = links;
    }

    void addTo(Model model, Year year, YearAction action) {
        model.addAttribute("missing", start.missing(year, action).orElse(null));
        model.addAttribute("awaited", action.ahead() ? waiting.awaited(year, action.id()) : List.of());
        model.addAttribute("from", points.of(action.id()));
        model.addAttribute("owned", links.of(action.id()).orElse(null));
    }
}
