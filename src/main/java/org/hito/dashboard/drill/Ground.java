package org.hito.dashboard.drill;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Body;
import org.hito.council.body.Seat;
import org.hito.council.round.Round;
import org.hito.finance.contribution.Contribution;
import org.hito.initiative.Initiative;
import org.hito.initiative.YearTold.OwnedAction;
import org.hito.organisation.register.RegisteredActor;
import org.hito.project.register.Project;

/**
 * What an initiative rests on today.
 *
 * @param seats of each body that decides for it, advises it or belongs to it
 * @param expected contributions of which something is still to come, projects included
 * @param projects that have not ended, those that the reader sees
 * @param actions of the running year that are not done
 * @param votes that are open, those that the reader sees
 * @param readsWork whether the reader is in the team or an auditor; others get no contributions
 */
record Ground(
        Initiative initiative,
        Spellings spellings,
        Map<Body, List<Seat>> seats,
        List<Contribution> expected,
        List<Project> projects,
        List<Round> votes,
        List<RegisteredActor> actors,
        List<OwnedAction> actions,
        boolean readsWork) {

    /** The projects whose current partners the reader may know. */
    List<Project> projectsAtWork() {
        return readsWork ? projects : List.of();
    }

    /** Nobody votes on an initiative that they direct. */
    Set<UUID> directors() {
        return initiative.directors();
    }
}
