package org.hito.project.register;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/**
 * Determines who decides at a project's gates (the reviews that end its stages), for tasks, pages, the REST API and
 * permission checks alike. If separation of duties is on, a person who proposed or planned the project does not decide.
 */
@Component
public class GateDeciders {

    /**
     * @param people the people who may decide
     * @param keys the same people as task audience keys
     */
    public record Decider(GateRule rule, Set<UUID> people, List<String> keys) {

        public Permission permission(UUID person) {
            return Permission.granted()
                    .unless(!people.contains(person), () -> new NotAllowed("problem.gate-decided-by." + rule));
        }
    }

    private final SeparationOfDuties separationOfDuties;
    private final ProjectAuthorship projectAuthorship;
    private final Initiatives initiatives;
    private final Bodies bodies;

    GateDeciders(
            SeparationOfDuties separationOfDuties,
            ProjectAuthorship projectAuthorship,
            Initiatives initiatives,
            Bodies bodies) {
        this.separationOfDuties = separationOfDuties;
        this.projectAuthorship = projectAuthorship;
        this.initiatives = initiatives;
        this.bodies = bodies;
    }

    public Decider of(Project project) {
        return of(project, bodies::seats);
    }

    /** @param seats returns a body's current or proposed seats */
    public Decider of(Project project, Function<UUID, List<Seat>> seats) {
        return of(
                initiatives.get(project.initiative()),
                () -> projectAuthorship.of(project).keySet(),
                seats);
    }

    /** Who would decide a project that this person proposes now. */
    public Decider ofProposalBy(UUID person, Initiative initiative) {
        return of(initiative, () -> Set.of(person), bodies::seats);
    }

    /** Who would decide the project after this person has revised it. */
    public Decider ofRevisionBy(UUID person, Project project) {
        Set<UUID> authors = new HashSet<>(projectAuthorship.of(project).keySet());
        authors.add(person);
        return of(initiatives.get(project.initiative()), () -> authors, bodies::seats);
    }

    private Decider of(Initiative initiative, Supplier<Set<UUID>> authors, Function<UUID, List<Seat>> seats) {
        if (!separationOfDuties.isEnabled()) {
            return director(GateRule.DIRECTOR, initiative);
        }
        Set<UUID> had = new HashSet<>(authors.get());
        if (Collections.disjoint(had, initiative.directors())) {
            return director(GateRule.DIRECTOR, initiative);
        }
        had.addAll(initiative.directors());
        return named(had)
                .or(() -> ofCouncil(initiative, had, seats))
                .orElseGet(() -> director(GateRule.NOBODY_ELSE, initiative));
    }

    public Decider director(Project project) {
        return director(GateRule.DIRECTOR, initiatives.get(project.initiative()));
    }

    private static Decider director(GateRule rule, Initiative initiative) {
        return new Decider(
                rule, Set.of(initiative.directing()), List.of(InAppNotifications.key("director", initiative.id())));
    }

    private Optional<Decider> named(Collection<UUID> had) {
        return separationOfDuties
                .named()
                .map(PersonView::id)
                .filter(it -> !had.contains(it))
                .map(it -> people(GateRule.NAMED, Set.of(it)));
    }

    private static Optional<Decider> ofCouncil(
            Initiative initiative, Collection<UUID> had, Function<UUID, List<Seat>> seats) {
        UUID body = initiative.body();
        Map<Position, Set<UUID>> free = body == null
                ? Map.of()
                : seats.apply(body).stream()
                        .filter(it -> it.holder() != null && !had.contains(it.holder()))
                        .collect(Collectors.groupingBy(
                                Seat::position,
                                Collectors.flatMapping(
                                        it -> Stream.ofNullable(it.holder()),
                                        Collectors.toCollection(LinkedHashSet::new))));
        return Stream.of(Position.CHAIR, Position.MEMBER)
                .filter(free::containsKey)
                .findFirst()
                .map(it -> people(
                        it == Position.CHAIR ? GateRule.CHAIR : GateRule.MEMBER,
                        free.getOrDefault(it, Collections.emptySet())));
    }

    private static Decider people(GateRule rule, Set<UUID> people) {
        return new Decider(
                rule,
                people,
                people.stream()
                        .map(it -> InAppNotifications.key("owner", it))
                        .sorted()
                        .toList());
    }
}
