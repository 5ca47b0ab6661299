package org.hito.initiative.team;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds initiatives without an active director or secretary, and team members whose account is disabled or lacks the
 * required role.
 */
@Component
public class TeamGaps {

    private static final int LIMIT = 20;

    /** @param person the name of the member, or null if the director is missing */
    public record Gap(
            UUID initiative, String name, @Nullable String person) {}

    private final JdbcClient jdbc;
    private final Team team;
    private final People people;

    TeamGaps(JdbcClient jdbc, Team team, People people) {
        this.jdbc = jdbc;
        this.team = team;
        this.people = people;
    }

    /** Which of DIRECTOR and SECRETARY no active member of an open initiative holds. */
    public List<TeamRole> missing(UUID initiative) {
        List<Team.Member> members = team.of(initiative);
        Map<UUID, PersonView> accounts =
                people.all(members.stream().map(Team.Member::person).collect(Collectors.toSet()));
        return Stream.of(TeamRole.DIRECTOR, TeamRole.SECRETARY)
                .filter(role -> members.stream()
                        .noneMatch(it -> it.role() == role && isActive(accounts.get(it.person()), role)))
                .toList();
    }

    /** A director's successor needs no role on the account, because naming the person is enough. */
    public static boolean isActive(@Nullable PersonView account, TeamRole role) {
        return account != null
                && account.enabled()
                && role.accountRole()
                        .filter(it -> it != Role.DIRECTOR)
                        .map(account::has)
                        .orElse(true);
    }

    /** The first open initiatives without an active director. */
    public List<Gap> withoutDirector() {
        return gaps("""
                SELECT i.id AS initiative, i.name, NULL AS person FROM initiative i
                WHERE i.status <> 'CLOSED' AND NOT EXISTS (
                  SELECT 1 FROM initiative_member m JOIN person_view p ON p.id = m.person
                  WHERE m.initiative = i.id AND m.role = 'DIRECTOR' AND p.enabled)
                ORDER BY i.name, i.id
                """);
    }

    /** The first professionals and secretaries whose account is disabled or lacks the role. Only earlier releases left such rows. */
    public List<Gap> mismatches() {
        return gaps("""
                SELECT DISTINCT i.id AS initiative, i.name, p.display_name AS person
                FROM initiative_member m JOIN initiative i ON i.id = m.initiative JOIN person_view p ON p.id = m.person
                WHERE m.role IN ('PROFESSIONAL', 'SECRETARY')
                  AND NOT (p.enabled AND EXISTS (SELECT 1 FROM person_role_view r WHERE r.person = m.person AND r.role = m.role))
                ORDER BY i.name, i.id, p.display_name
                """);
    }

    private List<Gap> gaps(String sql) {
        return jdbc.sql(sql + " LIMIT " + LIMIT).query(Rows.of(Gap.class)).list();
    }
}
