package org.hito.creation.dossier;

import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;

/** What was worked out in a phase can be corrected until its milestone lies before the council, and again once it came back. */
final class BeforeSubmission {

    private BeforeSubmission() {}

    static Permission permission(Initiative initiative, Phase phase) {
        return initiative
                .status()
                .work()
                .unless(
                        !initiative.milestone(phase).status().open(),
                        () -> new StateMoved("problem.correction-submitted", phase.number()));
    }
}
