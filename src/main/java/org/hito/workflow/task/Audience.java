package org.hito.workflow.task;

import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.SeatsOfPerson;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Builds and matches audience keys, which say who may do a task. A key joins a role and its scope, as in
 * {@code director@<initiative>}, or names a person, as in {@code owner@<person>}.
 */
@Component
public class Audience {

    /** The prefix for a task that only one specific person may do. */
    public static final String PERSON = "person";

    /** The prefix for a person's task that may be handed over. */
    public static final String OWNER = "owner";

    /** The prefix for a person whom a model names, directly or through one of the chamber's groups. */
    public static final String NAMED = "named";

    /** The prefix for a task that any member of a working group may do. */
    private static final String GROUP = "group";

    /** A person in more groups than this does not get one key per group. */
    private static final int FEW = 100;

    /**
     * The SQL condition that {@code :person} has the team role or group membership that a key names. It is evaluated row by
     * row, so that a list query can stop early.
     */
    public static final String HELD = """
            CASE WHEN split_part(%1$s, '@', 1) = 'group' THEN split_part(%1$s, '@', 2)::uuid = ANY (CAST((SELECT :groups) AS uuid[]))
              ELSE (SELECT true FROM hito_past.team_today m WHERE m.initiative = split_part(%1$s, '@', 2)::uuid AND m.person = :person
                AND m.role = upper(split_part(%1$s, '@', 1)) LIMIT 1) END
            """;

    private final Team team;
    private final SingletonSupplier<List<SeatsOfPerson>> seats;
    private final SingletonSupplier<List<GroupsOfPerson>> groups;

    Audience(Team team, ObjectProvider<SeatsOfPerson> seats, ObjectProvider<GroupsOfPerson> groups) {
        this.team = team;
        this.seats = SingletonSupplier.of(() -> seats.stream().toList());
        this.groups = SingletonSupplier.of(() -> groups.stream().toList());
    }

    public static String key(String role, UUID holder) {
        return role + "@" + holder;
    }

    /**
     * The audience keys that match a person today.
     *
     * @param keys all keys, except those of teams or groups if the person is in many
     * @param roles the person's roles in those many teams or groups; otherwise empty
     * @param groups the groups if there are many; otherwise empty
     */
    public record PersonKeys(UUID person, String[] keys, String[] roles, UUID[] groups) {

        static PersonKeys toOne(UUID person, String key) {
            return new PersonKeys(person, new String[] {key}, new String[0], new UUID[0]);
        }

        public boolean inMany() {
            return roles.length > 0;
        }

        public StatementSpec bind(StatementSpec statement) {
            return statement
                    .param("person", person)
                    .param("keys", keys)
                    .param("roles", roles)
                    .param("groups", groups);
        }

        /** Returns the SQL condition that a row's key matches the person. {@link #bind} sets its parameters. */
        public String to(String key) {
            return inMany()
                    ? "(%1$s = ANY (:keys) OR %2$s)".formatted(key, HELD.formatted(key))
                    : key + " = ANY (:keys)";
        }
    }

    public PersonKeys of(UUID person) {
        Optional<List<Team.Member>> few = team.membershipsIfFew(person);
        Stream<String> inTeams =
                few.stream().flatMap(List::stream).map(it -> key(it.role().modelName(), it.initiative()));
        Stream<String> inBodies = seats.obtain().stream()
                .flatMap(it -> it.seatsOf(person).stream())
                .flatMap(Audience::keysOf);
        List<UUID> inGroups = groups.obtain().stream()
                .flatMap(it -> it.groupsOf(person).stream())
                .distinct()
                .toList();
        boolean manyGroups = inGroups.size() > FEW;
        String[] keys = Stream.of(
                        Stream.of(key(PERSON, person), key(OWNER, person), key(NAMED, person)),
                        inTeams,
                        inBodies,
                        manyGroups ? Stream.<String>empty() : inGroups.stream().map(it -> key(GROUP, it)))
                .flatMap(it -> it)
                .toArray(String[]::new);
        Stream<String> roles =
                few.isPresent() ? Stream.empty() : team.rolesOf(person).stream().map(TeamRole::modelName);
        return new PersonKeys(
                person,
                keys,
                (manyGroups ? Stream.concat(roles, Stream.of(GROUP)) : roles).toArray(String[]::new),
                manyGroups ? inGroups.toArray(UUID[]::new) : new UUID[0]);
    }

    /** Whether any of the keys matches the person today. Only the tables that the keys refer to are queried. */
    public boolean includes(UUID person, Collection<String> keys) {
        if (inPerson(keys)) {
            return keys.contains(key(PERSON, person));
        }
        if (keys.contains(key(OWNER, person)) || keys.contains(key(NAMED, person))) {
            return true;
        }
        Map<Boolean, List<Key>> wanted = keys.stream().map(Key::parse).collect(partitioningBy(Key::ofTeam));
        List<Key> others = wanted.getOrDefault(false, List.of());
        return inTeam(person, wanted.getOrDefault(true, List.of()))
                || others.stream().anyMatch(Key::ofGroup) && inGroups(person).anyMatch(keys::contains)
                || seats.obtain().stream().anyMatch(it -> inBody(it.seatsOf(person), keys));
    }

    /** The people whom the keys name one by one. */
    static Set<UUID> named(Collection<String> keys) {
        return keys.stream()
                .map(Key::parse)
                .filter(it -> it.role().equals(NAMED))
                .map(Key::holder)
                .collect(toSet());
    }

    /** Whether the task is addressed to a specific person instead of a role. */
    public static boolean inPerson(Collection<String> keys) {
        return keys.stream().anyMatch(it -> it.startsWith(PERSON + "@"));
    }

    private Stream<String> inGroups(UUID person) {
        return groups.obtain().stream()
                .flatMap(it -> it.groupsOf(person).stream())
                .map(it -> key(GROUP, it));
    }

    private boolean inTeam(UUID person, List<Key> keys) {
        return !keys.isEmpty()
                && team.membershipsOf(person, keys.stream().map(Key::holder).collect(toSet())).stream()
                        .anyMatch(it -> keys.contains(new Key(it.role().modelName(), it.initiative())));
    }

    private static boolean inBody(List<SeatsOfPerson.HeldSeat> held, Collection<String> keys) {
        return held.stream().flatMap(Audience::keysOf).anyMatch(keys::contains);
    }

    private static Stream<String> keysOf(SeatsOfPerson.HeldSeat seat) {
        return Stream.of(key("seat", seat.seat()), key(seat.position().toLowerCase(Locale.ROOT), seat.body()));
    }

    private record Key(String role, UUID holder) {

        private static final Set<String> TEAM =
                Arrays.stream(TeamRole.values()).map(TeamRole::modelName).collect(toSet());

        static Key parse(String key) {
            int at = key.indexOf('@');
            return new Key(key.substring(0, at), UUID.fromString(key.substring(at + 1)));
        }

        boolean ofGroup() {
            return GROUP.equals(role);
        }

        boolean ofTeam() {
            return TEAM.contains(role);
        }
    }
}
