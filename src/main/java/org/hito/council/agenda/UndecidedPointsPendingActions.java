package org.hito.council.agenda;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.session.SessionAccess;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reminds a council's secretary to put undecided agenda items, including ties, on the next session's agenda. Items that
 * are being voted on in writing are left out.
 */
@Component
class UndecidedPointsPendingActions implements PendingActions {

    private static final String LEFT = """
            SELECT s.body, count(DISTINCT i.id) AS points FROM council_session s
            JOIN council_session_point p ON p.session = s.id AND p.status IN ('LEFT_OUT', 'NO_QUORUM', 'DECIDED')
            JOIN LATERAL (SELECT id, initiative, hearing FROM council_item WHERE id = p.item AND p.status <> 'DECIDED'
              UNION SELECT id, initiative, hearing FROM council_item WHERE supersedes = p.item AND choice IS NOT NULL) i ON true
            LEFT JOIN LATERAL (SELECT status, resumed_at, adjourned_until FROM council_round WHERE item = i.id
              ORDER BY number DESC LIMIT 1) r ON true
            LEFT JOIN initiative_view n ON n.id = i.initiative
            WHERE s.secretary = ? AND i.hearing IS NULL AND (n.id IS NULL OR n.status IN ('REGISTERED', 'IN_CREATION', 'OPERATING'))
              AND (r.status IS NULL OR (r.status = 'HELD' AND r.resumed_at IS NULL AND r.adjourned_until IS NULL))
              AND NOT EXISTS (SELECT 1 FROM council_session_point q WHERE q.item = i.id AND q.status IN ('WAITING', 'OPEN'))
            GROUP BY s.body ORDER BY s.body
            """;

    private record Undecided(UUID body, int points) {}

    private final JdbcClient jdbc;
    private final SessionAccess access;
    private final Bodies bodies;
    private final People people;

    UndecidedPointsPendingActions(JdbcClient jdbc, SessionAccess access, Bodies bodies, People people) {
        this.jdbc = jdbc;
        this.access = access;
        this.bodies = bodies;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        PersonView person = people.current();
        return person.has(Role.SECRETARY)
                ? jdbc.sql(LEFT).param(person.id()).query(Undecided.class).list().stream()
                        .flatMap(it -> line(bodies.get(it.body()), it.points()).stream())
                        .toList()
                : List.of();
    }

    private List<PendingAction> line(Body body, int points) {
        return access.convenes(body)
                ? List.of(new PendingAction(
                        "council.session.points-awaited",
                        Map.of("body", body.name(), "points", String.valueOf(points)),
                        "/bodies/" + body.id() + "/sessions/new"))
                : List.of();
    }
}
