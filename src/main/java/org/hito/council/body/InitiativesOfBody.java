package org.hito.council.body;

import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the open initiatives that a council decides on or advises. */
@Component
public class InitiativesOfBody {

    private static final int LIMIT = 100;

    public record Served(UUID id, String name) {}

    private final JdbcClient jdbc;

    InitiativesOfBody(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The first hundred by name. The caller checks the permission. */
    public List<Served> of(UUID body) {
        return jdbc.sql(
                        "SELECT id, name FROM initiative_view WHERE :body IN (body, advisory_body) AND status <> 'CLOSED' ORDER BY name, id LIMIT :limit")
                .param("body", body)
                .param("limit", LIMIT)
                .query(Rows.of(Served.class))
                .list();
    }
}
