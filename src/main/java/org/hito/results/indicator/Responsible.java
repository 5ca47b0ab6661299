package org.hito.results.indicator;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.springframework.stereotype.Component;

/** Lists who can be responsible for an indicator: the director and the professionals of its initiative. */
@Component
public class Responsible {

    private final Team team;
    private final People people;

    Responsible(Team team, People people) {
        this.team = team;
        this.people = people;
    }

    /** Professionals come first, because content and follow-up are their job. */
    public List<PersonView> of(UUID initiative) {
        List<Team.Member> members = team.of(initiative).stream()
                .filter(it -> it.role() != TeamRole.SECRETARY)
                .sorted(Comparator.comparing(Team.Member::role).reversed())
                .toList();
        Map<UUID, PersonView> named =
                people.all(members.stream().map(Team.Member::person).toList());
        return members.stream()
                .map(it -> named.get(it.person()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    Optional<UUID> first(UUID initiative) {
        return of(initiative).stream().map(PersonView::id).findFirst();
    }

    public static List<FormOption> options(List<PersonView> people) {
        return people.stream()
                .map(it -> new FormOption(it.username(), it.displayName()))
                .toList();
    }
}
