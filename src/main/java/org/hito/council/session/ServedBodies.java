package org.hito.council.session;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.RequestCache;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the councils that a person works for without being a member. A secretary works for the councils that decide on
 * their initiatives, and an initiative's whole team works for its advisory council.
 */
@Component
class ServedBodies {

    private static final String SERVED = """
            SELECT b.id, true AS active FROM council_body b
            WHERE :secretary AND b.kind <> 'ADVISORY_COUNCIL' AND EXISTS (
                SELECT 1 FROM initiative_view i
                JOIN hito_past.team_today t ON t.initiative = i.id AND t.person = :person AND t.role = 'SECRETARY'
                WHERE i.body = b.id)
            UNION ALL
            SELECT b.id, (SELECT i.status <> 'CLOSED' FROM initiative_view i WHERE i.id = b.initiative) IS TRUE
            FROM council_body b
            WHERE b.kind = 'ADVISORY_COUNCIL' AND EXISTS (
                SELECT 1 FROM hito_past.team_today t WHERE t.initiative = b.initiative AND t.person = :person OFFSET 0)
            """;

    private record Served(UUID id, boolean active) {}

    private record ServedBy(UUID person) {}

    private final JdbcClient jdbc;

    ServedBodies(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Set<UUID> of(PersonView person) {
        return load(person).stream().map(Served::id).collect(Collectors.toUnmodifiableSet());
    }

    /** The advisory council of a closed initiative stays readable, but no longer meets. */
    boolean mayConvene(PersonView person, UUID body) {
        return load(person).contains(new Served(body, true));
    }

    private List<Served> load(PersonView person) {
        boolean secretary = person.has(Role.SECRETARY);
        if (person.service() || (!secretary && !person.has(Role.DIRECTOR) && !person.has(Role.PROFESSIONAL))) {
            return List.of();
        }
        return RequestCache.read(
                new ServedBy(person.id()),
                () -> jdbc.sql(SERVED)
                        .param("secretary", secretary)
                        .param("person", person.id())
                        .query(Served.class)
                        .list());
    }
}
