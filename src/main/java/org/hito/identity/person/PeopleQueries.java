package org.hito.identity.person;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.Addressee;
import org.hito.identity.DemoProfile;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.TokenArea;
import org.hito.identity.TokenGrant;
import org.hito.identity.TokenHolder;
import org.hito.identity.TokenScope;
import org.hito.platform.sql.StoredEnum;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads people with their roles, one round trip each time. */
@Component
public class PeopleQueries {

    private static final String SELECT = """
            SELECT p.id, p.username, p.display_name, p.enabled AND (:demo OR NOT p.demo) AS enabled, p.organisation, p.service,
              ARRAY(SELECT r.role FROM person_role r WHERE r.person = p.id) AS roles
            FROM person p
            """;

    private final JdbcClient jdbc;
    private final DemoProfile demo;

    PeopleQueries(JdbcClient jdbc, DemoProfile demo) {
        this.jdbc = jdbc;
        this.demo = demo;
    }

    public Optional<PersonView> byId(UUID id) {
        return select("WHERE p.id = :id")
                .param("id", id)
                .query(PeopleQueries::view)
                .optional();
    }

    public Optional<PersonView> byUsername(String username) {
        return select("WHERE p.username = :username AND NOT p.service")
                .param("username", username)
                .query(PeopleQueries::view)
                .optional();
    }

    List<PersonView> byIds(Collection<UUID> ids) {
        return select("WHERE p.id = ANY (CAST((SELECT :ids) AS uuid[]))")
                .param("ids", ids.toArray(UUID[]::new))
                .query(PeopleQueries::view)
                .list();
    }

    List<Addressee> addressees(Collection<UUID> ids) {
        return jdbc.sql("""
                        SELECT p.id, p.display_name, p.email FROM person p
                        WHERE p.id = ANY(:ids) AND p.email IS NOT NULL AND p.enabled AND (:demo OR NOT p.demo)
                        """)
                .param("ids", ids.toArray(UUID[]::new))
                .param("demo", demo.on())
                .query((row, n) -> new Addressee(
                        row.getObject("id", UUID.class), row.getString("display_name"), row.getString("email")))
                .list();
    }

    List<PersonView> enabled() {
        return select(
                        "WHERE p.enabled AND (:demo OR NOT p.demo) AND p.organisation IS NULL AND NOT p.service ORDER BY lower(p.display_name), p.id")
                .query(PeopleQueries::view)
                .list();
    }

    public List<PersonView> serviceAccounts() {
        return select("WHERE p.service ORDER BY p.enabled DESC, lower(p.display_name), p.id")
                .query(PeopleQueries::view)
                .list();
    }

    List<PersonView> enabledWith(Role role) {
        return select("""
                        WHERE p.enabled AND (:demo OR NOT p.demo)
                          AND NOT p.service AND EXISTS (SELECT 1 FROM person_role r WHERE r.person = p.id AND r.role = :role)
                        ORDER BY lower(p.display_name), p.id
                        """).param("role", role.name()).query(PeopleQueries::view).list();
    }

    /** Finds the holder of a valid token, if they may sign in. */
    public Optional<TokenHolder> byToken(byte[] hash, Instant now) {
        return jdbc.sql("""
                        SELECT p.id, p.username, p.display_name, true AS enabled, p.organisation, p.service,
                          ARRAY(SELECT r.role FROM person_role r WHERE r.person = p.id) AS roles,
                          t.id AS token, t.scope, t.topics, t.areas, t.last_used_at
                        FROM access_token t JOIN person p ON p.id = t.person
                        WHERE t.hash = :hash AND t.expires_at > :now AND p.enabled AND (:demo OR NOT p.demo)
                        """)
                .param("hash", hash)
                .param("now", utc(now))
                .param("demo", demo.on())
                .query((row, n) -> {
                    OffsetDateTime used = row.getObject("last_used_at", OffsetDateTime.class);
                    Array topics = row.getArray("topics");
                    Array areas = row.getArray("areas");
                    TokenGrant grant = new TokenGrant(
                            row.getObject("token", UUID.class),
                            TokenScope.valueOf(row.getString("scope")),
                            topics == null ? null : List.of((String[]) topics.getArray()),
                            areas == null
                                    ? null
                                    : Stream.of((String[]) areas.getArray())
                                            .map(TokenArea::valueOf)
                                            .toList());
                    return new TokenHolder(view(row, n), grant, used == null ? null : used.toInstant());
                })
                .optional();
    }

    private JdbcClient.StatementSpec select(String where) {
        return jdbc.sql(SELECT + where).param("demo", demo.on());
    }

    public static PersonView view(ResultSet row, int n) throws SQLException {
        String[] roles = (String[]) row.getArray("roles").getArray();
        Set<Role> given = EnumSet.noneOf(Role.class);
        // an unknown role, written by another program, grants nothing and must not prevent loading the person
        Arrays.stream(roles)
                .flatMap(it -> StoredEnum.find(Role.class, it).stream())
                .forEach(given::add);
        return new PersonView(
                row.getObject("id", UUID.class),
                row.getString("username"),
                row.getString("display_name"),
                Set.copyOf(given),
                row.getBoolean("enabled"),
                row.getObject("organisation", UUID.class),
                row.getBoolean("service"));
    }

    public static OffsetDateTime utc(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC);
    }
}
