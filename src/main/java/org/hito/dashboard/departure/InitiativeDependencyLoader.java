package org.hito.dashboard.departure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.body.Seat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionList;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.InitiativeYears;
import org.hito.organisation.register.FormerNames;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.register.ProjectList;
import org.hito.project.register.Projects;
import org.springframework.stereotype.Component;

/** Loads the seats, contributions and work that an initiative depends on, for any user who may see the initiative. */
@Component
class InitiativeDependencyLoader {

    private final Bodies bodies;
    private final FirmsOfCluster firms;
    private final FormerNames formerNames;
    private final ParticipantRegister participantRegister;
    private final ContributionList contributions;
    private final Projects projects;
    private final ProjectList projectList;
    private final RoundList rounds;
    private final InitiativeYears year;
    private final TeamAccess team;

    InitiativeDependencyLoader(
            Bodies bodies,
            FirmsOfCluster firms,
            FormerNames formerNames,
            ParticipantRegister participantRegister,
            ContributionList contributions,
            Projects projects,
            ProjectList projectList,
            RoundList rounds,
            InitiativeYears year,
            TeamAccess team) {
        this.bodies = bodies;
        this.firms = firms;
        this.formerNames = formerNames;
        this.participantRegister = participantRegister;
        this.contributions = contributions;
        this.projects = projects;
        this.projectList = projectList;
        this.rounds = rounds;
        this.year = year;
        this.team = team;
    }

    InitiativeDependencies of(Initiative initiative) {
        UUID id = initiative.id();
        List<Contribution> currentContributions = contributions.of(initiative);
        List<UUID> running = projects.running(id);
        Set<UUID> seen = projectList.visibleAmong(running);
        return new InitiativeDependencies(
                initiative,
                new InstitutionNameMatcher(firms.known(id), formerNames.currentNames(id)),
                seats(initiative),
                currentContributions.stream()
                        .filter(it -> it.outstanding().signum() > 0)
                        .toList(),
                projects.all(running.stream().filter(seen::contains).toList()),
                votes(id),
                participantRegister.of(id),
                year.toDo(id),
                team.readsConfidential(initiative));
    }

    private Map<Body, List<Seat>> seats(Initiative initiative) {
        Map<Body, List<Seat>> seats = new LinkedHashMap<>();
        Stream.concat(
                        Stream.of(initiative.body(), initiative.advisoryBody())
                                .filter(Objects::nonNull)
                                .map(bodies::get),
                        bodies.all().stream().filter(it -> initiative.id().equals(it.initiative())))
                .forEach(it -> seats.computeIfAbsent(it, body -> bodies.seats(body.id())));
        return seats;
    }

    private List<Round> votes(UUID initiative) {
        RoundList.Filter open = new RoundList.Filter(initiative, null, RoundStatus.OPEN);
        return PageOf.all(after -> rounds.page(open, after, PageLimit.MAX)).toList();
    }
}
