package org.hito.dashboard.next;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Team;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * Finds stalled work: open items for which nobody has a workflow task and which will not continue automatically on a set
 * date. Reads the tables of several modules, because such items arise where one module hands over to another.
 */
@Component
public class OpenItemFinder {

    public enum Kind {
        MATTER,
        CONDITION,
        PROJECT,
        INITIATIVE,
        /** A step that waits for an external system. Its id is that of its project or initiative. */
        EXTERNAL
    }

    /**
     * @param id for a matter, the id of its last round; otherwise the item's own id
     * @param body the body that has to decide, or null
     * @param since when the item became idle
     * @param noQuorum whether a session took up the matter but had no quorum, as opposed to adjourning it
     * @param definition with {@code element}, the step that waits for an external system
     */
    public record OpenItem(
            Kind kind,
            UUID id,
            String title,
            @Nullable UUID body,
            @Nullable UUID initiative,
            Instant since,
            boolean noQuorum,
            @Nullable String definition,
            @Nullable String element) {}

    private static final String HELD = """
            SELECT r.id, i.id AS item, i.title, i.body, i.initiative, i.project, r.closed_at, r.adjourned_until,
              r.ended_by = 'SESSION' AS no_quorum
            FROM council_round_view r JOIN council_item_view i ON i.id = r.item
            WHERE r.status = 'HELD' AND NOT EXISTS (SELECT 1 FROM council_round_view l WHERE l.item = r.item AND l.number > r.number)
            """;

    /** Excludes matters on a session's agenda, which wait for that session, and items whose initiative is on hold. */
    private static final String BESIDE_HELD = """
            task AS NOT MATERIALIZED (SELECT business_key, initiative, project FROM inbox_task_view WHERE state = 'OPEN'),
            found AS (
              SELECT 'MATTER' AS kind, h.id, h.title, h.body, h.initiative, h.closed_at AS since, h.no_quorum FROM held h
              WHERE (h.adjourned_until IS NULL OR h.adjourned_until < :today)
                AND NOT EXISTS (SELECT 1 FROM council_session_point_view p WHERE p.item = h.item AND p.status = 'WAITING')
              UNION ALL
              SELECT 'CONDITION', c.id, c.text, i.body, i.initiative, c.set_at, false
              FROM council_condition_view c JOIN council_item_view i ON i.id = c.item
              WHERE c.status IN ('OPEN', 'SHOWN') AND NOT EXISTS (SELECT 1 FROM task t WHERE t.business_key = c.id::text)
              UNION ALL
              SELECT 'PROJECT', p.id, p.name, NULL, p.initiative, p.proposed_at, false FROM project_view p
              WHERE p.status IN ('ACTIVE', 'HELD') AND NOT EXISTS (SELECT 1 FROM task t WHERE t.project = p.id)
                AND NOT EXISTS (SELECT 1 FROM held h WHERE h.project = p.id)
              UNION ALL
              SELECT 'INITIATIVE', n.id, n.name, n.body, n.id, n.registered_at, false FROM initiative_view n
              WHERE n.status = 'IN_CREATION'
                AND NOT EXISTS (SELECT 1 FROM task t WHERE t.initiative = n.id AND t.project IS NULL)
                AND NOT EXISTS (SELECT 1 FROM held h WHERE h.initiative = n.id AND h.project IS NULL))
            SELECT f.*, NULL AS definition, NULL AS element FROM found f LEFT JOIN initiative_view n ON n.id = f.initiative
            WHERE (n.id IS NULL OR n.status NOT IN ('ON_HOLD', 'CLOSED'))
              AND NOT EXISTS (SELECT 1 FROM engine_external_task_view x WHERE x.business_key = f.id::text)
            """;

    /** No user is responsible for these steps. Administrators get an incident if one takes too long. */
    private static final String EXTERNAL_STEPS = """
            SELECT 'EXTERNAL', coalesce(p.id, n.id), coalesce(p.name, ''), NULL, n.id, x.since, false, x.definition, x.element
            FROM engine_external_task_view x JOIN initiative_view n ON n.id = x.initiative
            LEFT JOIN project_view p ON p.initiative = n.id AND p.id::text = x.business_key
            WHERE n.status NOT IN ('ON_HOLD', 'CLOSED')
            """;

    private static final String LEFT = "WITH held AS NOT MATERIALIZED (" + HELD + "), " + BESIDE_HELD;

    /**
     * Planning this query takes longer than running it. The adjourned matters are materialised once for their three uses,
     * and a subquery hides the number of initiatives so that PostgreSQL reuses its plan.
     */
    private static final String OF_INITIATIVES =
            "WITH held AS MATERIALIZED (%1$s AND i.initiative = %3$s), %2$s AND f.initiative = %3$s UNION ALL %4$s AND n.id = %3$s"
                    .formatted(HELD, BESIDE_HELD, "ANY (CAST((SELECT :initiatives) AS uuid[]))", EXTERNAL_STEPS);

    private static final String OF_PERSON = """
             AND (f.body = ANY (:chaired) OR EXISTS (SELECT 1 FROM hito_past.team_today t
              WHERE t.initiative = f.initiative AND t.person = :person AND t.role IN ('DIRECTOR', 'SECRETARY')))
            """;

    private static final String LONGEST_FIRST = " ORDER BY since, id";

    /** Hito's own choice: more than a person normally has at once. Further items appear as these are resolved. */
    private static final int MOST = 50;

    private final JdbcClient jdbc;
    private final OpenItemCache openItemCache;
    private final Team team;
    private final CommunityCalendar calendar;

    OpenItemFinder(JdbcClient jdbc, OpenItemCache openItemCache, Team team, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.openItemCache = openItemCache;
        this.team = team;
        this.calendar = calendar;
    }

    /** Returns all items, oldest first. */
    List<OpenItem> all() {
        return read(jdbc.sql(LEFT + LONGEST_FIRST));
    }

    List<OpenItem> in(Collection<UUID> initiatives) {
        return read(jdbc.sql(OF_INITIATIVES + LONGEST_FIRST).param("initiatives", initiatives.toArray(UUID[]::new)));
    }

    /** Returns the oldest items that a person may be responsible for, as the chair of a body or as a team member. */
    List<OpenItem> of(UUID person, Collection<UUID> chaired) {
        return openItemCache.enabled()
                ? stillOpen(of(person, chaired, openItemCache.of(this::all)))
                : read(jdbc.sql(LEFT + OF_PERSON + LONGEST_FIRST + " LIMIT :most")
                        .param("chaired", chaired.toArray(UUID[]::new))
                        .param("person", person)
                        .param("most", MOST));
    }

    private List<OpenItem> of(UUID person, Collection<UUID> chaired, List<OpenItem> among) {
        List<OpenItem> found = new ArrayList<>();
        for (int from = 0; from < among.size() && found.size() < MOST; from += MOST) {
            List<OpenItem> next = among.subList(from, Math.min(among.size(), from + MOST));
            Set<UUID> own = team
                    .membershipsOf(
                            person,
                            next.stream()
                                    .flatMap(it -> Stream.ofNullable(it.initiative()))
                                    .collect(Collectors.toSet()))
                    .stream()
                    .map(Team.Member::initiative)
                    .collect(Collectors.toSet());
            next.stream()
                    .filter(it -> isIn(chaired, it.body()) || isIn(own, it.initiative()))
                    .limit(MOST - found.size())
                    .forEach(found::add);
        }
        return found;
    }

    private static boolean isIn(Collection<UUID> ids, @Nullable UUID id) {
        return id != null && ids.contains(id);
    }

    /** Returns the oldest items overall, for administrators, who make sure that each has a person responsible. */
    List<OpenItem> first() {
        return openItemCache.enabled()
                ? stillOpen(openItemCache.of(this::all).stream().limit(MOST).toList())
                : read(jdbc.sql(LEFT + LONGEST_FIRST + " LIMIT :most").param("most", MOST));
    }

    private List<OpenItem> stillOpen(List<OpenItem> before) {
        return before.isEmpty()
                ? List.of()
                : read(jdbc.sql(LEFT + " AND f.id = ANY (:ids)" + LONGEST_FIRST)
                        .param("ids", before.stream().map(OpenItem::id).toArray(UUID[]::new)));
    }

    private List<OpenItem> read(StatementSpec query) {
        return query.param("today", calendar.today())
                .query(Rows.of(OpenItem.class))
                .list();
    }
}
