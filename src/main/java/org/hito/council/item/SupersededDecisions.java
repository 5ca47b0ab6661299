package org.hito.council.item;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds which council decision replaced which earlier one. Both stay readable and link to each other. */
@Component
public class SupersededDecisions {

    /**
     * A matter with its latest round.
     *
     * @param corrected the earlier matter was never decided: its submitter withdrew it and submitted a corrected one
     */
    public record Link(UUID item, UUID round, String title, boolean corrected) {}

    /**
     * @param earlier the matter that each matter supersedes, by id
     * @param later the matter that superseded each matter, by id; the newest if there are several
     */
    public record Links(Map<UUID, Link> earlier, Map<UUID, Link> later) {}

    private record Pair(Link older, Link newer) {}

    private final JdbcClient jdbc;

    SupersededDecisions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Links of(Collection<UUID> items) {
        List<Pair> pairs = jdbc.sql("""
                        SELECT o.id AS older_item, o.title AS older_title, ro.id AS older_round,
                               ro.status = 'WITHDRAWN' AS older_corrected, ro.status = 'WITHDRAWN' AS newer_corrected,
                               n.id AS newer_item, n.title AS newer_title, rn.id AS newer_round
                        FROM council_item n JOIN council_item o ON o.id = n.supersedes
                        JOIN LATERAL (SELECT id, status FROM council_round WHERE item = o.id ORDER BY number DESC LIMIT 1) ro ON true
                        JOIN LATERAL (SELECT id FROM council_round WHERE item = n.id ORDER BY number DESC LIMIT 1) rn ON true
                        WHERE n.id = ANY (:items) OR n.supersedes = ANY (:items) ORDER BY n.submitted_at
                        """)
                .param("items", items.toArray(UUID[]::new))
                .query(Rows.of(Pair.class))
                .list();
        Links links = new Links(new HashMap<>(), new HashMap<>());
        for (Pair pair : pairs) {
            links.earlier().put(pair.newer().item(), pair.older());
            links.later().put(pair.older().item(), pair.newer());
        }
        return links;
    }
}
