package org.hito.council.round.matter;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The matters that have been submitted to a council and that it has not yet decided. */
@Component
public class UndecidedItems {

    /**
     * @param round the open or adjourned round; null while the matter waits for a session
     * @param deadline null unless a written vote is open
     */
    public record UndecidedItem(
            UUID initiative,
            String title,
            String body,
            Instant submittedAt,
            @Nullable UUID round,
            @Nullable Instant deadline) {}

    private static final String UNDECIDED = """
            SELECT i.initiative, i.title, b.name AS body, i.submitted_at, r.id AS round,
                   CASE WHEN r.status = 'OPEN' AND NOT r.in_session THEN r.deadline END AS deadline
            FROM council_item i JOIN council_body b ON b.id = i.body
            LEFT JOIN LATERAL (SELECT * FROM council_round WHERE item = i.id ORDER BY number DESC LIMIT 1) r ON true
            WHERE i.initiative = ANY (:initiatives) AND i.hearing IS NULL
              AND (r.id IS NULL OR r.status = 'OPEN' OR r.status = 'HELD' AND r.resumed_at IS NULL) AND
            """ + ItemVisibilitySql.visibleCondition("r.id", "");

    private final JdbcClient jdbc;
    private final ItemVisibilitySql visibility;

    UndecidedItems(JdbcClient jdbc, ItemVisibilitySql visibility) {
        this.jdbc = jdbc;
        this.visibility = visibility;
    }

    /** Returns those that the current user may see. */
    public List<UndecidedItem> of(Collection<UUID> initiatives) {
        return visibility
                .bind(jdbc.sql(UNDECIDED))
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(Rows.of(UndecidedItem.class))
                .list();
    }
}
