package org.hito.council.session;

import java.sql.Timestamp;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/** Lists the sessions that the current user may see, latest planned date first, with keyset paging. */
@Component
public class SessionList {

    /** The SQL condition that the current user may see {@code council_session s}; {@link #bind} sets its parameters. */
    public static final String SEEN = """
            (:everything OR s.body = ANY (:bodies) OR (s.secretary = :person AND s.secretary_left IS NOT TRUE)
              OR EXISTS (SELECT 1 FROM council_session_seat t WHERE t.session = s.id AND :person IN (t.holder, t.substitute)))
            """;

    private final JdbcClient jdbc;
    private final SessionTable table;
    private final SessionAccess sessions;
    private final InitiativeAccess access;
    private final People people;

    SessionList(JdbcClient jdbc, SessionTable table, SessionAccess sessions, InitiativeAccess access, People people) {
        this.jdbc = jdbc;
        this.table = table;
        this.sessions = sessions;
        this.access = access;
        this.people = people;
    }

    /** A null component does not filter. */
    public record Filter(@Nullable UUID body, @Nullable SessionStatus status) {}

    public PageOf<Session> page(Filter filter, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        var query = bind(jdbc.sql("SELECT s.id FROM council_session s WHERE " + SEEN
                        + (filter.body() == null ? "" : " AND s.body = :body")
                        + (filter.status() == null ? "" : " AND s.status = :status")
                        + (cursor == null ? "" : " AND (s.planned, s.id) < (:planned, :id)")
                        + " ORDER BY s.planned DESC, s.id DESC LIMIT :rows"))
                .param("rows", limit + 1);
        query = filter.body() == null ? query : query.param("body", filter.body());
        query = filter.status() == null
                ? query
                : query.param("status", filter.status().name());
        if (cursor != null) {
            query = query.param("planned", Timestamp.from(cursor.instant(0))).param("id", cursor.id(1));
        }
        List<UUID> ids = query.query(UUID.class).list();
        return PageOf.cut(table.all(ids), limit, it -> Cursor.of(it.planned(), it.id()));
    }

    public StatementSpec bind(StatementSpec statement) {
        PersonView person = people.current();
        return statement
                .param("everything", person.has(Role.AUDITOR))
                .param("bodies", bodiesOf(person).toArray(UUID[]::new))
                .param("person", person.id());
    }

    private Set<UUID> bodiesOf(PersonView person) {
        Set<UUID> kept = sessions.servedBy(person);
        return Stream.concat(access.bodiesOf(person.id()).stream(), kept.stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
