package org.hito.initiative.team;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.Role;
import org.hito.identity.SeatsToFill;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Offers the vacant professional and secretary places of active initiatives, so that an invited person can fill one. */
@Component
class TeamVacancies implements SeatsToFill {

    private static final String VACANT = """
            SELECT i.id AS initiative, i.name, i.reference, beside.role FROM initiative i, unnest(?::text[]) AS beside (role)
            WHERE i.status NOT IN ('CLOSED', 'ON_HOLD')
              AND NOT EXISTS (SELECT 1 FROM initiative_member m WHERE m.initiative = i.id AND m.role = beside.role)
            ORDER BY i.reference, beside.role
            """;

    private final JdbcClient jdbc;
    private final Team team;
    private final TeamMembership membership;

    TeamVacancies(JdbcClient jdbc, Team team, TeamMembership membership) {
        this.jdbc = jdbc;
        this.team = team;
        this.membership = membership;
    }

    private record Place(UUID initiative, String name, String reference, TeamRole role) {

        /** A stable id, derived from the initiative and the role. */
        UUID id() {
            return UUID.nameUUIDFromBytes((initiative + role.name()).getBytes(StandardCharsets.UTF_8));
        }

        VacantSeat seat() {
            Role needed = Role.valueOf(role.name());
            return new VacantSeat(id(), name, "Role." + needed, reference, needed);
        }
    }

    @Override
    public List<VacantSeat> vacant() {
        return places().map(Place::seat).toList();
    }

    private Stream<Place> places() {
        return jdbc
                .sql(VACANT)
                .param(TeamRole.STAFF.stream().map(Enum::name).toArray(String[]::new))
                .query(Rows.of(Place.class))
                .list()
                .stream();
    }

    @Override
    public void assign(UUID seat, UUID person) {
        places().filter(it -> it.id().equals(seat))
                .findFirst()
                .ifPresent(it -> membership.join(it.initiative(), person, it.role()));
    }

    @Override
    public void vacate(UUID person) {
        team.membershipsOf(person).stream()
                .filter(it -> TeamRole.STAFF.contains(it.role()))
                .forEach(it -> membership.leave(it.initiative(), person, it.role(), null));
    }
}
