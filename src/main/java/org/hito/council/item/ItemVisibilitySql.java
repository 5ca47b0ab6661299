package org.hito.council.item;

import java.util.UUID;
import org.hito.audit.record.SearchScope;
import org.hito.council.round.RoundAccess;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.platform.RequestCache;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * SQL conditions that limit lists to the council matters (questions put to a vote) that the current user may see. They
 * mirror {@link RoundAccess}. Some users see all matters. Others see those of their own initiatives, and of initiatives
 * that their councils decide on. They also see their councils' matters without an initiative, those ever on the agenda
 * of a session that they called or were secretary of, and those for which they are listed as a voter.
 */
@Component
public class ItemVisibilitySql {

    /**
     * True if {@code :person} convened or is secretary of a session that has or had {@code council_item i} on its agenda.
     * They retain access to a matter that was left out and then voted on in writing. Whoever stops working for the body loses
     * that access, except the secretary of a session that has begun, who still has to sign its minutes.
     */
    public static final String KEPT = """
            EXISTS (SELECT 1 FROM council_session_point p JOIN council_session m ON m.id = p.session
              WHERE p.item = i.id AND (m.secretary = :person AND m.secretary_left IS NOT TRUE
                OR :person IN (m.secretary, m.convened_by) AND EXISTS (
                  SELECT 1 FROM hito_past.team_today own JOIN initiative_view served ON served.id = own.initiative
                  WHERE own.person = :person AND (own.role = 'SECRETARY' AND served.body = m.body
                    OR served.id = (SELECT advising.initiative FROM council_body advising WHERE advising.id = m.body AND advising.kind = 'ADVISORY_COUNCIL')))
                OR m.status = 'OPEN'
                AND m.officers::jsonb @> jsonb_build_array(jsonb_build_object('office', 'SECRETARY', 'person', :person, 'until', NULL))))
            """;

    /**
     * Today's voter rolls, even when a past date is being read. Columns: {@code round}, {@code holder}, {@code substitute}
     * and {@code recusal}.
     */
    private static final String ROLL = "hito_past.roll_today";

    /**
     * True if {@code :person} has a conflict of interest today in the subject of {@code council_item i}. The view is the only
     * definition of that rule, and is read once for a statement.
     */
    public static final String RECUSED =
            "(i.id = ANY (ARRAY(SELECT item FROM hito_past.conflict_today WHERE person = :person)))";

    /**
     * True if the user has any of the relations that {@link #visibleCondition} checks. For users with none, such as administrators, no
     * list is scanned. Rolls are read in index order: they name so few people that PostgreSQL would otherwise scan them all,
     * expecting an early hit.
     */
    private static final String RELATED = """
            SELECT EXISTS (SELECT 1 FROM %1$s t WHERE t.person = :person)
              OR EXISTS (SELECT 1 FROM initiative_view WHERE body = ANY (:bodies))
              OR EXISTS (SELECT 1 FROM council_item WHERE initiative IS NULL AND body = ANY (:bodies))
              OR EXISTS (SELECT 1 FROM council_session WHERE :person IN (secretary, convened_by))
              OR (SELECT holder = :person FROM %2$s WHERE holder >= :person ORDER BY holder LIMIT 1) IS TRUE
              OR (SELECT substitute = :person FROM %2$s WHERE substitute >= :person ORDER BY substitute LIMIT 1) IS TRUE
            """.formatted(Team.TODAY, ROLL);

    /** Whether {@link #visibleCondition} can match anything at all, for queries that check row by row. */
    public static final String ANY = "(:everything OR :related)";

    private final JdbcClient jdbc;
    private final People people;
    private final InitiativeAccess access;

    ItemVisibilitySql(JdbcClient jdbc, People people, InitiativeAccess access) {
        this.jdbc = jdbc;
        this.people = people;
        this.access = access;
    }

    /**
     * Returns the visibility condition on {@code council_item i}, in brackets.
     *
     * @param round the column with the id of a round of the matter
     * @param or an additional way to see it, beginning with OR, or empty
     */
    public static String visibleCondition(String round, String or) {
        return """
               ((:everything %s OR :related AND (EXISTS (
                   SELECT 1 FROM %s t WHERE t.initiative = i.initiative AND t.person = :person) OR (i.initiative IS NULL AND i.body = ANY (:bodies)) OR EXISTS (
                   SELECT 1 FROM initiative_view its WHERE its.id = i.initiative AND its.body = ANY (:bodies)) OR %s OR EXISTS (
                   SELECT 1 FROM %s s WHERE s.round = %s AND :person IN (s.holder, s.substitute)))) AND %s)
               """.formatted(or, Team.TODAY, KEPT, ROLL, round, Exclusion.listed("i.initiative"));
    }

    /**
     * Returns the condition that {@code :person} is recused from an initiative's latest matter, which hides all its
     * documents from them.
     */
    public static String recusedFromLatest(String initiative) {
        return recusedFromLatest(initiative, RECUSED);
    }

    /** @param recused {@link #RECUSED}, or the result of {@link #recused} */
    public static String recusedFromLatest(String initiative, String recused) {
        return """
                (cardinality(:bodies) > 0 AND (SELECT %s FROM council_item i WHERE i.initiative = %s
                                               ORDER BY i.submitted_at DESC, i.id DESC LIMIT 1) IS TRUE)
                """.formatted(recused, initiative);
    }

    /** Like {@link #RECUSED}, for a statement that is planned anew each time. Planning the view would take 3 ms for each use. */
    public String recused(SearchScope scope) {
        UUID[] items = jdbc.sql("SELECT item FROM hito_past.conflict_today WHERE person = (SELECT CAST(? AS uuid))")
                .param(people.current().id())
                .query(UUID.class)
                .list()
                .toArray(UUID[]::new);
        scope.bind(it -> it.param("conflicts", items));
        return "(i.id = ANY (:conflicts))";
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
        return RequestCache.read(
                new RelatedOf(person),
                () -> jdbc.sql(RELATED)
                        .param("person", person)
                        .param("bodies", bodies)
                        .query(Boolean.class)
                        .single());
    }

    private record RelatedOf(UUID person) {}
}
