package org.hito.council.minutes;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.hito.audit.record.SearchScope;
import org.hito.council.session.MinutesOfSession;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.list.ListSource;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists and loads the minutes that the current user may see. */
@Component
public class MinutesList implements MinutesOfSession {

    /** The SQL condition that the current user reads {@code council_minutes m}; {@link #bind} sets its parameters. */
    static final String READABLE =
            "(:everything OR m.body = ANY (:bodies) OR :person IN (m.chair, m.secretary) OR %s) AND m.id <> ALL (:withheld)"
                    .formatted(MinutesTable.OF_TENURE);

    private final JdbcClient jdbc;
    private final MinutesTable table;
    private final MinutesAccess minutesAccess;
    private final People people;

    MinutesList(JdbcClient jdbc, MinutesTable table, MinutesAccess minutesAccess, People people) {
        this.jdbc = jdbc;
        this.table = table;
        this.minutesAccess = minutesAccess;
        this.people = people;
    }

    /** A null component does not filter. */
    public record Filter(
            @Nullable UUID body,
            @Nullable UUID session,
            @Nullable MinutesStatus status) {}

    @Override
    public List<MinutesReference> of(UUID session) {
        return page(new Filter(null, session, null), null, 1).items().stream()
                .map(it -> new MinutesReference(it.id(), it.number()))
                .toList();
    }

    /** The newest first. */
    public PageOf<Minutes> page(Filter filter, @Nullable String after, int limit) {
        return ids(filter).page(after, limit).with(table::all);
    }

    /** The same minutes for the list page, converted a page at a time. */
    public <T> ListSource<T> source(Filter filter, Function<List<Minutes>, List<T>> conversion) {
        return ids(filter).with(ids -> conversion.apply(table.all(ids)));
    }

    private SqlSource<UUID> ids(Filter filter) {
        String select = "SELECT id, body, number, about, status, drafted_at FROM council_minutes m WHERE " + READABLE
                + (filter.body() == null ? "" : " AND body = :body")
                + (filter.session() == null ? "" : " AND session = :session")
                + (filter.status() == null ? "" : " AND status = :status");
        return SqlSource.of(jdbc, select, (row, n) -> row.getObject("id", UUID.class))
                .bind(this::bind)
                .param("body", filter.body())
                .param("session", filter.session())
                .param(
                        "status",
                        filter.status() == null ? null : filter.status().name())
                .descending(SortKey.time("drafted_at"));
    }

    JdbcClient.StatementSpec bind(JdbcClient.StatementSpec statement) {
        PersonView person = people.current();
        return statement
                .param("everything", person.has(Role.AUDITOR))
                .param("bodies", minutesAccess.bodies(person).toArray(UUID[]::new))
                .param("withheld", minutesAccess.withheld(person.id()))
                .param("person", person.id());
    }

    /**
     * The minutes that record one of these rounds, and those that correct them. They are for proofs, which hold the whole
     * voting log, so minutes with a point from which the user is recused are left out.
     */
    public List<Minutes> ofRounds(Collection<UUID> rounds) {
        return allOfRounds(rounds).stream()
                .filter(minutesAccess::sees)
                .filter(it -> minutesAccess.hiddenPoints(it).isEmpty())
                .toList();
    }

    /** The same without an access check. */
    public List<Minutes> allOfRounds(Collection<UUID> rounds) {
        UUID[] roundIds = rounds.toArray(UUID[]::new);
        List<UUID> ids =
                jdbc.sql("""
                        WITH told AS (SELECT id FROM council_minutes WHERE round = ANY (?)
                          OR session IN (SELECT session FROM council_session_point WHERE round = ANY (?)))
                        SELECT id FROM council_minutes WHERE id IN (SELECT id FROM told) OR corrects IN (SELECT id FROM told)
                        """).params(roundIds, roundIds).query(UUID.class).list();
        return table.all(ids);
    }

    /** Loads minutes without an access check, for notifying their signers. */
    public Optional<Minutes> find(UUID id) {
        return table.find(id);
    }

    /** Returns the minutes if the current user may see them. */
    public Minutes visible(UUID id) {
        return minutesAccess.visible(id);
    }

    /** The SQL condition that the user sees the minutes {@code it}. */
    public String searchCondition(SearchScope scope) {
        UUID[] bodies = minutesAccess.bodies(people.current()).toArray(UUID[]::new);
        UUID[] withheld = minutesAccess.withheld(people.current().id());
        scope.bind(it -> it.param("minutesBodies", bodies).param("withheld", withheld));
        return """
                it.id <> ALL (:withheld) AND (it.body = ANY (:minutesBodies) OR :person IN (it.chair, it.secretary)
                  OR (SELECT %s FROM (SELECT it.session) m))
                """.formatted(MinutesTable.OF_TENURE);
    }
}
