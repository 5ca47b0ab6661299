package org.hito.dashboard.departure;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.RemainingVotes;
import org.hito.dashboard.departure.BodyAfterDeparture.SeatAfterDeparture;
import org.hito.dashboard.departure.DepartureImpact.BlockedMatter;
import org.hito.dashboard.departure.DepartureImpact.Matter;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.project.decision.CouncilGateRule;
import org.hito.project.register.AuthorsOfProjects;
import org.hito.project.register.Gate;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Project;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Part of the simulation of an institution leaving an initiative: finds the milestones, annual plans, reports and project
 * gates that could no longer be approved without it. A matter in an open vote is judged by the seats and rule fixed for that
 * vote; later matters are not.
 */
@Component
class BlockedMatterFinder {

    private final CouncilGateRule councilRule;
    private final GateDeciders deciders;
    private final AuthorsOfProjects authors;
    private final Bodies bodies;

    BlockedMatterFinder(CouncilGateRule councilRule, GateDeciders deciders, AuthorsOfProjects authors, Bodies bodies) {
        this.councilRule = councilRule;
        this.deciders = deciders;
        this.authors = authors;
        this.bodies = bodies;
    }

    /** @param leaving tests whether a name is that of the departing institution */
    List<BlockedMatter> of(
            InitiativeDependencies initiativeDependencies, List<BodyAfterDeparture> left, Predicate<String> leaving) {
        Initiative initiative = initiativeDependencies.initiative();
        @Nullable
        BodyAfterDeparture council = left.stream()
                .filter(it -> it.body().id().equals(initiative.body()))
                .findFirst()
                .orElse(null);
        List<BlockedMatter> stopped = new ArrayList<>();
        if (council != null && council.losesAbilityToApprove()) {
            String name = council.body().name();
            Phase phase = initiative.phase();
            boolean passes = phase != null
                    && passes(
                            initiativeDependencies,
                            leaving,
                            it -> it.kind() == ItemKind.MILESTONE && it.phase() == phase);
            Phase next = phase == null || !passes ? phase : phase.next().orElse(null);
            if (next != null) {
                stopped.add(new BlockedMatter(Matter.MILESTONE, next, null, null, null, name));
            } else if (passes || initiative.status() == InitiativeStatus.OPERATING) {
                stopped.add(new BlockedMatter(Matter.YEAR, null, null, null, null, name));
            }
        }
        Set<UUID> gone = left.stream()
                .flatMap(it -> it.seats().stream())
                .filter(SeatAfterDeparture::leaves)
                .map(it -> Objects.requireNonNull(it.seat().holder()))
                .collect(Collectors.toSet());
        for (Project project : initiativeDependencies.projects()) {
            if (council != null && councilRule.appliesTo(project)) {
                if (council.excludingVoters(excludedVoters(initiativeDependencies, project))
                                .losesAbilityToApprove()
                        && !passes(
                                initiativeDependencies,
                                leaving,
                                it -> project.id().equals(it.project()))) {
                    stopped.add(gate(project, Gate.G2, council.body().name()));
                }
            } else if (gone.containsAll(
                    deciders.of(project, body -> seats(left, body)).people())) {
                stopped.add(gate(project, project.gate(), null));
            }
        }
        return stopped;
    }

    /** Whether the matter is in an open vote that could approve it without the institution. */
    private boolean passes(
            InitiativeDependencies initiativeDependencies, Predicate<String> leaving, Predicate<Item> about) {
        return initiativeDependencies.votes().stream()
                .filter(it -> about.test(it.item()))
                .anyMatch(it ->
                        RemainingVotes.approvable(it, seat -> seat.awaited() && !leaving.test(seat.institution())));
    }

    private Set<UUID> excludedVoters(InitiativeDependencies initiativeDependencies, Project project) {
        Set<UUID> never = new HashSet<>(initiativeDependencies.directors());
        never.addAll(authors.authorsOf(project.id()));
        return never;
    }

    private List<Seat> seats(List<BodyAfterDeparture> left, UUID body) {
        return left.stream()
                .filter(it -> it.body().id().equals(body))
                .findFirst()
                .map(BodyAfterDeparture::seatsAfter)
                .orElseGet(() -> bodies.seats(body));
    }

    private static BlockedMatter gate(Project project, Gate gate, @Nullable String body) {
        return new BlockedMatter(Matter.GATE, null, project.id(), project.name(), gate, body);
    }
}
