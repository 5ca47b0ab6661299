package org.hito.council.body;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.initiative.Team;
import org.hito.workflow.task.GroupsOfPerson;
import org.hito.workflow.task.routing.AudienceMembers;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Resolves the roles in a process model to the people who currently hold them: {@code director@<initiative>},
 * {@code chair@<body>}, {@code seat@<seat>}, {@code group@<working group>}, {@code owner@<person>}.
 */
@Component
public class HoldersOfRoles implements AudienceMembers {

    private record Key(String role, UUID holder) {

        private static final Set<String> OF_PEOPLE = Set.of("person", "owner", "named");

        static Key parse(String key) {
            int at = key.indexOf('@');
            return new Key(key.substring(0, at), UUID.fromString(key.substring(at + 1)));
        }
    }

    private final Team team;
    private final Bodies bodies;
    private final ObjectProvider<GroupsOfPerson> groups;

    HoldersOfRoles(Team team, Bodies bodies, ObjectProvider<GroupsOfPerson> groups) {
        this.team = team;
        this.bodies = bodies;
        this.groups = groups;
    }

    @Override
    public Set<UUID> of(Collection<String> keys) {
        return byKey(keys).values().stream().flatMap(Set::stream).collect(toSet());
    }

    /** Resolves many keys at once, querying teams and bodies only once, because task lists name many of them. */
    public Map<String, Set<UUID>> byKey(Collection<String> keys) {
        Map<String, Key> parsed = keys.stream().distinct().collect(toMap(Function.identity(), Key::parse));
        Set<UUID> places = parsed.values().stream()
                .filter(it -> !Key.OF_PEOPLE.contains(it.role()))
                .map(Key::holder)
                .collect(toSet());
        List<Team.Member> members = places.isEmpty() ? List.of() : team.of(places);
        List<Seat> seats = places.isEmpty() ? List.of() : bodies.seats(places);
        return parsed.entrySet().stream()
                .collect(toMap(
                        Map.Entry::getKey,
                        it -> holders(it.getValue(), members, seats).collect(toSet())));
    }

    private Stream<UUID> holders(Key key, List<Team.Member> members, List<Seat> seats) {
        return switch (key.role()) {
            case "person", "owner", "named" -> Stream.of(key.holder());
            case "group" -> groups.stream().flatMap(it -> it.membersOf(key.holder()).stream());
            case "seat" ->
                seats.stream()
                        .filter(it -> it.id().equals(key.holder()))
                        .map(Seat::holder)
                        .filter(Objects::nonNull);
            default -> Stream.concat(inTeam(key, members), inBody(key, seats));
        };
    }

    private static Stream<UUID> inTeam(Key key, List<Team.Member> members) {
        return members.stream()
                .filter(it -> it.initiative().equals(key.holder())
                        && it.role().modelName().equals(key.role()))
                .map(Team.Member::person);
    }

    private static Stream<UUID> inBody(Key key, List<Seat> seats) {
        return seats.stream()
                .filter(it ->
                        it.body().equals(key.holder()) && it.position().name().equalsIgnoreCase(key.role()))
                .map(Seat::holder)
                .filter(Objects::nonNull);
    }
}
