package org.hito.creation.dossier;

import org.hito.creation.revision.ReviseInstead;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Allows corrections to a phase's answers until its milestone is submitted to the council, and again after it is returned. */
final class PhaseCorrectionRule {

    private PhaseCorrectionRule() {}

    static Permission permission(Initiative initiative, Phase phase) {
        boolean approved = initiative.milestone(phase).status().approved();
        return initiative
                .status()
                .workPermission()
                .unless(approved && phase == Phase.STRATEGY, () -> new ReviseInstead(initiative.id()))
                .unless(approved, () -> new StateConflict("problem.correction-approved", phase.number()))
                .unless(
                        !initiative.milestone(phase).status().open(),
                        () -> new StateConflict("problem.correction-submitted", phase.number()));
    }
}
