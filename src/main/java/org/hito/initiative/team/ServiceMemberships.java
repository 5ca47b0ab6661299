package org.hito.initiative.team;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.account.ServiceInitiatives;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.SearchPatterns;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the initiatives of a service account as memberships with the role {@link TeamRole#SERVICE_ACCOUNT}. */
@Component
class ServiceMemberships implements ServiceInitiatives {

    private final JdbcClient jdbc;
    private final Initiatives initiatives;
    private final Team team;
    private final TeamMembership membership;

    ServiceMemberships(JdbcClient jdbc, Initiatives initiatives, Team team, TeamMembership membership) {
        this.jdbc = jdbc;
        this.initiatives = initiatives;
        this.team = team;
        this.membership = membership;
    }

    @Override
    public Map<UUID, List<ServiceInitiative>> of(Collection<UUID> accounts) {
        record Membership(UUID person, ServiceInitiative initiative) {}
        return jdbc.sql("""
                        SELECT m.person, i.id AS initiative_id, i.name AS initiative_name
                        FROM initiative_member m JOIN initiative i ON i.id = m.initiative
                        WHERE m.person = ANY (?) ORDER BY lower(i.name), i.id
                        """).param(accounts.toArray(UUID[]::new)).query(Rows.of(Membership.class)).list().stream()
                .collect(Collectors.groupingBy(
                        Membership::person, Collectors.mapping(Membership::initiative, Collectors.toList())));
    }

    @Override
    public List<ServiceInitiative> search(String searchText, int limit) {
        return jdbc.sql(
                        "SELECT id, name FROM initiative WHERE exclusion IS NULL AND %s LIKE ALL (:words) ORDER BY lower(name), id LIMIT :limit"
                                .formatted(SearchPatterns.plainSql("name || ' ' || reference")))
                .param("words", SearchPatterns.all(searchText))
                .param("limit", limit)
                .query(Rows.of(ServiceInitiative.class))
                .list();
    }

    @Override
    public boolean allExist(Set<UUID> ids) {
        return ids.stream().allMatch(Objects::nonNull) && initiatives.names(ids).size() == ids.size();
    }

    @Override
    public void assign(UUID account, Set<UUID> wanted) {
        Set<UUID> held = team.membershipsOf(account).stream()
                .map(Team.Member::initiative)
                .collect(Collectors.toSet());
        Stream.concat(held.stream(), wanted.stream())
                .filter(it -> held.contains(it) != wanted.contains(it))
                .sorted()
                .forEach(initiative -> {
                    if (wanted.contains(initiative)) {
                        membership.join(initiative, account, TeamRole.SERVICE_ACCOUNT);
                    } else {
                        membership.leave(initiative, account, TeamRole.SERVICE_ACCOUNT, null);
                    }
                });
    }
}
