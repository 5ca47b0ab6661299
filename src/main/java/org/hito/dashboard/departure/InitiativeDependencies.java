package org.hito.dashboard.departure;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Body;
import org.hito.council.body.Seat;
import org.hito.council.round.Round;
import org.hito.finance.contribution.Contribution;
import org.hito.initiative.Initiative;
import org.hito.initiative.lookup.InitiativeYears.OwnedAction;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.project.register.Project;

/**
 * The seats, contributions and work that an initiative depends on today: the input for simulating that an institution
 * leaves.
 *
 * @param seats the seats of each body that decides for it, advises it or belongs to it
 * @param expected the contributions not yet fully received, including those to projects
 * @param projects the unfinished projects that the user may see
 * @param actions the unfinished actions of the current year
 * @param votes the open votes that the user may see
 * @param readsWork whether the user is a team member or an auditor; others get no contributions
 */
record InitiativeDependencies(
        Initiative initiative,
        InstitutionNameMatcher spellings,
        Map<Body, List<Seat>> seats,
        List<Contribution> expected,
        List<Project> projects,
        List<Round> votes,
        List<RegisteredParticipant> actors,
        List<OwnedAction> actions,
        boolean readsWork) {

    /** Returns the projects whose current partners the user may see. */
    List<Project> projectsAtWork() {
        return readsWork ? projects : List.of();
    }

    /** Nobody votes on an initiative that they direct. */
    Set<UUID> directors() {
        return initiative.directors();
    }
}
