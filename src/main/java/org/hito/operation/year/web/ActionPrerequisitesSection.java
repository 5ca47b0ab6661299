package org.hito.operation.year.web;

import java.util.List;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.UnfinishedPredecessors;
import org.hito.operation.year.action.ActionBaselines;
import org.hito.operation.year.action.ActionLinks;
import org.hito.results.start.StartingPoints;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/**
 * Adds a section to a plan action's page: the actions that it waits for, its baseline and its owner's secret link for
 * reporting progress.
 */
@Component
class ActionPrerequisitesSection {

    private final ActionBaselines baselines;
    private final UnfinishedPredecessors predecessors;
    private final StartingPoints points;
    private final ActionLinks links;

    ActionPrerequisitesSection(
            ActionBaselines baselines, UnfinishedPredecessors predecessors, StartingPoints points, ActionLinks links) {
        this.baselines = baselines;
        this.predecessors = predecessors;
        this.points = points;
        this.links = links;
    }

    void addTo(Model model, OperatingYear operatingYear, YearAction action) {
        model.addAttribute("missing", baselines.missing(operatingYear, action).orElse(null));
        model.addAttribute("awaited", action.ahead() ? predecessors.awaited(operatingYear, action.id()) : List.of());
        model.addAttribute("from", points.of(action.id()));
        model.addAttribute("owned", links.of(action.id()).orElse(null));
    }
}
