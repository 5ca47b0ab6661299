package org.hito.creation.direction.web;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.direction.Naming;
import org.hito.creation.direction.web.DirectionJson.NamedJson;
import org.hito.creation.direction.web.DirectionJson.PersonJson;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Directions;
import org.hito.initiative.Directions.Direction;
import org.hito.initiative.Initiative;
import org.springframework.stereotype.Component;

/** Tells who directs an initiative, and who did. */
@Component
class DirectionViews {

    private final Naming naming;
    private final Directions directions;
    private final People people;

    DirectionViews(Naming naming, Directions directions, People people) {
        this.naming = naming;
        this.directions = directions;
        this.people = people;
    }

    DirectionJson of(Initiative initiative) {
        List<Direction> named = directions.of(initiative.id());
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
                Stream.of(
                                naming.permission(initiative).isGranted() ? "name" : "",
                                naming.permissionToEnd(initiative).isGranted() ? "end-stand-in" : "")
                        .filter(it -> !it.isEmpty())
                        .toList());
    }

    private static PersonJson person(Map<UUID, PersonView> names, UUID id) {
        PersonView person = names.get(id);
        return person == null ? new PersonJson("", "") : new PersonJson(person.username(), person.displayName());
    }
}
