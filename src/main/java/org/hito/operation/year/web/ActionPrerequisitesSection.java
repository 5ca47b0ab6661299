package org.hito.operation.year.web;

import java.util.List;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.ActionBaselines;
import org.hito.operation.year.ActionLinks;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.UnfinishedPredecessors;
import org.hito.results.start.StartingPoints;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/**
 * Adds a section to a plan action's page: the actions that it waits for, its baseline and its owner's secret link for
 * reporting progress.
 */
@Component
class ActionPrerequisitesSection {

    private final ActionBaselines start;
    private final UnfinishedPredecessors waiting;
    private final StartingPoints points;
    private final ActionLinks links;

    ActionPrerequisitesSection(
            ActionBaselines start, UnfinishedPredecessors waiting, StartingPoints points, ActionLinks links) {
        this.start = start;
        this.waiting = waiting;
        this.points = points;
        this.links = links;
    }

    void addTo(Model model, OperatingYear operatingYear, YearAction action) {
        model.addAttribute("missing", start.missing(operatingYear, action).orElse(null));
        model.addAttribute("awaited", action.ahead() ? waiting.awaited(operatingYear, action.id()) : List.of());
        model.addAttribute("from", points.of(action.id()));
        model.addAttribute("owned", links.of(action.id()).orElse(null));
    }
}
