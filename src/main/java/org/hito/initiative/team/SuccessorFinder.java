package org.hito.initiative.team;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Chooses who takes over work whose owner is no longer in the team. */
@Component
public class SuccessorFinder {

    /**
     * @param person who takes over
     * @param remaining the members who keep their work
     */
    public record Handover(UUID person, Set<UUID> remaining) {}

    private final Team team;
    private final People people;

    SuccessorFinder(Team team, People people) {
        this.team = team;
        this.people = people;
    }

    /**
     * Empty if neither the preferred person nor a director can take over. The work then waits for the next director.
     *
     * @param able the team roles that may own this kind of work
     */
    public Optional<Handover> in(UUID initiative, @Nullable UUID preferred, Predicate<TeamRole> able) {
        List<Team.Member> members = team.of(List.of(initiative)).stream()
                .filter(it -> able.test(it.role()))
                .toList();
        Set<UUID> remaining = members.stream().map(Team.Member::person).collect(Collectors.toUnmodifiableSet());
        return Stream.concat(
                        Stream.ofNullable(preferred).filter(remaining::contains),
                        members.stream()
                                .filter(it -> it.role() == TeamRole.DIRECTOR)
                                .map(Team.Member::person))
                .filter(it -> people.find(it).filter(PersonView::enabled).isPresent())
                .findFirst()
                .map(it -> new Handover(it, remaining));
    }
}
