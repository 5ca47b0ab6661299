package org.hito.council.session;

import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a body has on each of its agendas, proposed whenever somebody convenes it. Whoever may convene it may change that. */
@Component
public class UsualAgendas {

    /**
     * @param points as the form of convening takes them
     * @param anyOther it ends with what those who are there bring up
     */
    public record UsualAgenda(JsonNode points, boolean anyOther) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final Trail trail;

    UsualAgendas(JdbcClient jdbc, JsonMapper json, Trail trail) {
        this.jdbc = jdbc;
        this.json = json;
        this.trail = trail;
    }

    public Optional<UsualAgenda> of(UUID body) {
        return jdbc.sql("SELECT points, any_other FROM council_usual_agenda WHERE body = ?")
                .param(body)
                .query((row, n) -> new UsualAgenda(json.readTree(row.getString(1)), row.getBoolean(2)))
                .optional();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void keep(UUID body, UsualAgenda agenda) {
        jdbc.sql(
                        """
                        INSERT INTO council_usual_agenda (body, points, any_other) VALUES (?, ?, ?)
                        ON CONFLICT (body) DO UPDATE SET points = EXCLUDED.points, any_other = EXCLUDED.any_other
                        """)
                .params(body, json.writeValueAsString(agenda.points()), agenda.anyOther())
                .update();
        trail.record(TrailEntry.of(AuditStream.body(body), "council.usual-agenda-kept")
                .with("body", body.toString())
                .with("points", agenda.points().size()));
    }
}
