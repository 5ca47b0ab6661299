package org.hito.creation.direction.web;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.creation.direction.DirectedInitiative;
import org.hito.creation.direction.web.DirectionJson.NamedJson;
import org.hito.creation.direction.web.DirectionJson.PersonJson;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.team.DirectorChanges;
import org.hito.initiative.team.DirectorChanges.DirectorChange;
import org.springframework.stereotype.Component;

/** Builds the view of an initiative's current and former directors. */
@Component
class DirectionViews implements ApiView<DirectedInitiative, DirectionJson> {

    private final DirectorChanges directorChanges;
    private final People people;
    private final Commands commands;

    DirectionViews(DirectorChanges directorChanges, People people, Commands commands) {
        this.directorChanges = directorChanges;
        this.people = people;
        this.commands = commands;
    }

    @Override
    public DirectionJson view(DirectedInitiative subject) {
        Initiative initiative = subject.initiative();
        List<DirectorChange> named = directorChanges.of(initiative.id());
        Set<UUID> ids = new HashSet<>(initiative.directors());
        named.forEach(it -> ids.addAll(List.of(it.person(), it.insteadOf())));
        Map<UUID, PersonView> names = people.all(ids);
        UUID standIn = initiative.standIn();
        return new DirectionJson(
                initiative.id().toString(),
                initiative.name(),
                person(names, initiative.director()),
                standIn == null ? null : person(names, standIn),
                initiative.standInUntil(),
                named.stream()
                        .map(it -> new NamedJson(
                                it.kind(),
                                person(names, it.person()),
                                person(names, it.insteadOf()),
                                it.since(),
                                it.until(),
                                it.ended()))
                        .toList(),
                commands.may(subject));
    }

    private static PersonJson person(Map<UUID, PersonView> names, UUID id) {
        PersonView person = names.get(id);
        return person == null ? new PersonJson("", "") : new PersonJson(person.username(), person.displayName());
    }
}
