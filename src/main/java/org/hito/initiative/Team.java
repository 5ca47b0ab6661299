package org.hito.initiative;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.platform.RequestCache;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and stores the team memberships of initiatives. */
@Component
public class Team {

    public record Member(UUID initiative, UUID person, TeamRole role) {}

    /**
     * The view of today's memberships, for SQL that filters by access. Its columns are {@code initiative}, {@code person}
     * and {@code role}. It ignores the as-of date.
     */
    public static final String TODAY = "hito_past.team_today";

    /** The audit entry field that lists the team after a change. */
    public static final String TOLD = "team";

    /** The audit entry field that lists since when each member belongs to the team, in the same order. */
    public static final String SINCE = "teamSince";

    private static final int FEW = 100;

    private final JdbcClient jdbc;
    private final AsOfReader asOfReader;

    Team(JdbcClient jdbc, AsOfReader asOfReader) {
        this.jdbc = jdbc;
        this.asOfReader = asOfReader;
    }

    /** The people on the team, without service accounts. */
    public List<Member> of(UUID initiative) {
        return RequestCache.read(
                new TeamOf(initiative),
                () -> jdbc.sql(
                                "SELECT initiative, person, role FROM initiative_member WHERE initiative = ? AND role <> 'SERVICE_ACCOUNT' ORDER BY role, person")
                        .param(initiative)
                        .query(Rows.of(Member.class))
                        .list());
    }

    private record TeamOf(UUID initiative) {}

    /** The teams of several initiatives. */
    public List<Member> of(Collection<UUID> initiatives) {
        return jdbc.sql(
                        "SELECT initiative, person, role FROM initiative_member WHERE initiative = ANY (?) AND role <> 'SERVICE_ACCOUNT' ORDER BY role, person")
                .param(initiatives.toArray(UUID[]::new))
                .query(Rows.of(Member.class))
                .list();
    }

    public List<Member> membershipsOf(UUID person) {
        return asOfReader.now(() -> RequestCache.read(
                new MembershipsOf(person),
                () -> jdbc.sql("SELECT initiative, person, role FROM initiative_member WHERE person = ?")
                        .param(person)
                        .query(Rows.of(Member.class))
                        .list()));
    }

    private record MembershipsOf(UUID person) {}

    /**
     * The person's memberships, or empty if there are many. Those of a person in thousands of initiatives are looked up only
     * for the rows that a list shows.
     */
    public Optional<List<Member>> membershipsIfFew(UUID person) {
        return asOfReader.now(() -> RequestCache.read(
                new FewOf(person),
                () -> Optional.of(jdbc.sql(
                                        "SELECT initiative, person, role FROM initiative_member WHERE person = ? LIMIT ?")
                                .params(person, FEW + 1)
                                .query(Rows.of(Member.class))
                                .list())
                        .filter(it -> it.size() <= FEW)));
    }

    private record FewOf(UUID person) {}

    /** The team roles that the person currently has in any initiative. */
    public Set<TeamRole> rolesOf(UUID person) {
        return sharedMemberships(person)
                .map(all -> all.stream().map(Member::role).collect(Collectors.toSet()))
                .orElseGet(() -> readRoles(person));
    }

    /** A page reads the memberships once for all its checks, unless there are many. A command reads only what it needs. */
    private Optional<List<Member>> sharedMemberships(UUID person) {
        return RequestCache.isOn() ? membershipsIfFew(person) : Optional.empty();
    }

    private Set<TeamRole> readRoles(UUID person) {
        return asOfReader.now(() -> RequestCache.read(
                new RolesOf(person),
                () -> jdbc.sql("""
                        SELECT role FROM unnest(:roles) AS known (role)
                        WHERE EXISTS (SELECT 1 FROM initiative_member m WHERE m.person = :person AND m.role = known.role)
                        """)
                        .param(
                                "roles",
                                Arrays.stream(TeamRole.values()).map(Enum::name).toArray(String[]::new))
                        .param("person", person)
                        .query(TeamRole.class)
                        .set()));
    }

    private record RolesOf(UUID person) {}

    /** Whether the person currently has any role in the team. */
    public boolean has(UUID initiative, UUID person) {
        return membershipsIfFew(person)
                .map(all -> all.stream().anyMatch(it -> it.initiative().equals(initiative)))
                .orElseGet(() -> asOfReader.now(() -> RequestCache.read(
                        new Has(initiative, person),
                        () -> jdbc.sql(
                                        "SELECT EXISTS (SELECT 1 FROM initiative_member WHERE initiative = ? AND person = ?)")
                                .params(initiative, person)
                                .query(Boolean.class)
                                .single())));
    }

    private record Has(UUID initiative, UUID person) {}

    /** Reads the table anew, so it also sees changes of the current transaction. */
    public boolean holds(UUID initiative, UUID person, TeamRole role) {
        return jdbc.sql(
                        "SELECT EXISTS (SELECT 1 FROM initiative_member WHERE initiative = ? AND person = ? AND role = ?)")
                .params(initiative, person, role.name())
                .query(Boolean.class)
                .single();
    }

    /** Those of the given initiatives in whose team the person is. */
    public Set<UUID> initiativesOf(UUID person, Collection<UUID> among) {
        return membershipsOf(person, among).stream().map(Member::initiative).collect(Collectors.toSet());
    }

    /** The person's memberships in the given initiatives. */
    public List<Member> membershipsOf(UUID person, Collection<UUID> initiatives) {
        Set<UUID> wanted = Set.copyOf(initiatives);
        return sharedMemberships(person)
                .map(all -> all.stream()
                        .filter(it -> wanted.contains(it.initiative()))
                        .toList())
                .orElseGet(() -> readMemberships(person, wanted));
    }

    private List<Member> readMemberships(UUID person, Set<UUID> initiatives) {
        return RequestCache.read(
                new MembershipsIn(person, initiatives),
                () -> asOfReader.now(() -> jdbc.sql(
                                "SELECT initiative, person, role FROM initiative_member WHERE person = ? AND initiative = ANY (?)")
                        .params(person, initiatives.toArray(UUID[]::new))
                        .query(Rows.of(Member.class))
                        .list()));
    }

    private record MembershipsIn(UUID person, Set<UUID> initiatives) {}

    private List<Map<String, String>> auditValues(UUID initiative) {
        return jdbc.sql("SELECT person, role FROM initiative_member WHERE initiative = ? ORDER BY role, person")
                .param(initiative)
                .query((row, n) -> Map.of("person", row.getString("person"), "role", row.getString("role")))
                .list();
    }

    /** Adds the current team, read again after the change, to an audit entry. */
    public AuditEntry withTeam(AuditEntry entry, UUID initiative) {
        return entry.with(TOLD, auditValues(initiative))
                .with(
                        SINCE,
                        jdbc.sql("SELECT since FROM initiative_member WHERE initiative = ? ORDER BY role, person")
                                .param(initiative)
                                .query((row, n) ->
                                        row.getTimestamp("since").toInstant().toString())
                                .list());
    }

    /** Replaces one of a person's team roles with another, or with none. */
    public void change(UUID initiative, UUID person, TeamRole before, @Nullable TeamRole after, Instant since) {
        int held = jdbc.sql("DELETE FROM initiative_member WHERE initiative = ? AND person = ? AND role = ?")
                .params(initiative, person, before.name())
                .update();
        if (held > 0 && after != null) {
            add(initiative, person, after, since);
        }
    }

    public void add(UUID initiative, UUID person, TeamRole role, Instant since) {
        jdbc.sql(
                        "INSERT INTO initiative_member (initiative, person, role, since) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING")
                .params(initiative, person, role.name(), Timestamp.from(since))
                .update();
    }
}
