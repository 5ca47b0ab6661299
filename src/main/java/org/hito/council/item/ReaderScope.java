package org.hito.council.item;

import java.util.UUID;
import org.hito.council.round.RoundAccess;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.platform.ReadOnce;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * What the acting person sees of items, the same as {@link RoundAccess} says of one: all of them, those of own initiatives and
 * of initiatives before own bodies, free ones of own bodies, those that ever stood on the agenda of a session that the person
 * convened or keeps, and those of whose frozen roll the person is. Lists put it into their statement, so that nothing else is ever read.
 */
@Component
public class ReaderScope {

    /**
     * The person {@code :person} convened or keeps a session that has {@code council_item i} on its agenda, or had: what was left out
     * there and is asked in writing stays a matter of that person.
     */
    public static final String KEPT =
            """
            EXISTS (SELECT 1 FROM council_session_point p JOIN council_session m ON m.id = p.session
              WHERE p.item = i.id AND (:person IN (m.secretary, m.convened_by) OR m.status = 'OPEN'
                AND m.officers::jsonb @> jsonb_build_array(jsonb_build_object('office', 'SECRETARY', 'person', :person, 'until', NULL))))
            """;

    /**
     * Who stands on the roll of which round today, also while the past is read: columns {@code round}, {@code holder}, {@code substitute}
     * and {@code recusal}.
     */
    private static final String ROLL = "hito_past.roll_today";

    /** The person {@code :person} has the seat {@code s} on the roll of a round, and is recused there. */
    public static final String STANDS_ASIDE =
            ":person IN (s.holder, s.substitute) AND s.recusal IN ('DECLARED', 'CLAIMED')";

    /** The person {@code :person} is recused today in the last round of {@code council_item i}, whatever an earlier one says. */
    public static final String RECUSED =
            """
            EXISTS (SELECT 1 FROM %s s
              WHERE %s AND s.round = (
                SELECT r.id FROM hito_past.rounds_today r WHERE r.item = i.id ORDER BY r.number DESC LIMIT 1))
            """
                    .formatted(ROLL, STANDS_ASIDE);

    /**
     * Any of the ways by which {@link #over} finds something: for whoever has none, as administrators, no list is gone through. Rolls are
     * asked in the order of an index: they name so few people that PostgreSQL would read them all in the hope of an early hit.
     */
    private static final String RELATED =
            """
            SELECT EXISTS (SELECT 1 FROM %1$s t WHERE t.person = :person)
              OR EXISTS (SELECT 1 FROM initiative_view WHERE body = ANY (:bodies))
              OR EXISTS (SELECT 1 FROM council_item WHERE initiative IS NULL AND body = ANY (:bodies))
              OR EXISTS (SELECT 1 FROM council_session WHERE :person IN (secretary, convened_by))
              OR (SELECT holder = :person FROM %2$s WHERE holder >= :person ORDER BY holder LIMIT 1) IS TRUE
              OR (SELECT substitute = :person FROM %2$s WHERE substitute >= :person ORDER BY substitute LIMIT 1) IS TRUE
            """
                    .formatted(Team.TODAY, ROLL);

    /** Whether {@link #over} finds anything at all, for statements that ask of one row after the other. */
    public static final String ANY = "(:everything OR :related)";

    private final JdbcClient jdbc;
    private final People people;
    private final InitiativeAccess access;

    ReaderScope(JdbcClient jdbc, People people, InitiativeAccess access) {
        this.jdbc = jdbc;
        this.people = people;
        this.access = access;
    }

    /**
     * A condition over {@code council_item i}, in brackets.
     *
     * @param round the column that holds the id of a round of the item
     * @param or one more way to see it, begins with OR, or empty
     */
    public static String over(String round, String or) {
        return """
               ((:everything %s OR :related AND (EXISTS (
                   SELECT 1 FROM %s t WHERE t.initiative = i.initiative AND t.person = :person) OR (i.initiative IS NULL AND i.body = ANY (:bodies)) OR EXISTS (
                   SELECT 1 FROM initiative_view its WHERE its.id = i.initiative AND its.body = ANY (:bodies)) OR %s OR EXISTS (
                   SELECT 1 FROM %s s WHERE s.round = %s AND :person IN (s.holder, s.substitute)))) AND %s)
               """
                .formatted(or, Team.TODAY, KEPT, ROLL, round, Exclusion.listed("i.initiative"));
    }

    /** The condition that {@code :person} is recused from the latest item of an initiative, which closes all its documents. */
    public static String recusedFromLatest(String initiative) {
        return """
                (cardinality(:bodies) > 0 AND (SELECT %s FROM council_item i WHERE i.initiative = %s
                                               ORDER BY i.submitted_at DESC, i.id DESC LIMIT 1) IS TRUE)
                """
                .formatted(RECUSED, initiative);
    }

    public StatementSpec bind(StatementSpec statement) {
        PersonView person = people.current();
        UUID[] bodies = access.bodiesOf(person.id()).toArray(UUID[]::new);
        boolean everything = person.has(Role.AUDITOR);
        return statement
                .param("everything", everything)
                .param("related", everything || related(person.id(), bodies))
                .param("bodies", bodies)
                .param("person", person.id());
    }

    private boolean related(UUID person, UUID[] bodies) {
        return ReadOnce.read(new RelatedOf(person), () -> jdbc.sql(RELATED)
                .param("person", person)
                .param("bodies", bodies)
                .query(Boolean.class)
                .single());
    }

    private record RelatedOf(UUID person) {}
}
