package org.hito.dashboard.web;

import java.util.List;
import org.hito.dashboard.next.NextSteps.NextStep;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.team.TeamGaps;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds an initiative's next steps, and the roles that its team lacks, to its overview page. */
@Component
class InitiativeWorkSection {

    private final NextStepRows rows;
    private final TeamGaps teamGaps;

    InitiativeWorkSection(NextStepRows rows, TeamGaps teamGaps) {
        this.rows = rows;
        this.teamGaps = teamGaps;
    }

    /** @param steps null for a user who may not see work in progress */
    void addTo(Model model, Initiative initiative, @Nullable List<NextStep> steps) {
        model.addAttribute("nextSteps", steps == null ? null : rows.of(steps));
        model.addAttribute(
                "missingRoles",
                initiative.status() == InitiativeStatus.CLOSED ? List.of() : teamGaps.missing(initiative.id()));
    }
}
