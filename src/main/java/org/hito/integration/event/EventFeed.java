package org.hito.integration.event;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the feed of events for other systems, without checking access. Reading first publishes pending events, so it cannot
 * run in a read-only transaction.
 */
@Component
public class EventFeed {

    private static final TypeReference<Map<String, String>> IDS = new TypeReference<>() {};

    private final EventPublisher publisher;
    private final JdbcClient jdbc;
    private final JsonMapper json;

    EventFeed(EventPublisher publisher, JdbcClient jdbc, JsonMapper json) {
        this.publisher = publisher;
        this.jdbc = jdbc;
        this.json = json;
    }

    /** The position of the latest event, or 0. Every future event gets a higher one. */
    public long head() {
        publisher.publish();
        return jdbc.sql("SELECT coalesce(max(position), 0) FROM integration_event")
                .query(Long.class)
                .single();
    }

    /** The events behind a position, oldest first. */
    public List<Event> after(long position, int limit) {
        publisher.publish();
        return select(position, limit, "true", UnaryOperator.identity());
    }

    List<Event> select(long after, int limit, String condition, UnaryOperator<StatementSpec> parameters) {
        return parameters
                .apply(jdbc.sql(
                        "SELECT * FROM integration_event event WHERE position > :after AND (%s) ORDER BY position LIMIT :limit"
                                .formatted(condition)))
                .param("after", after)
                .param("limit", limit)
                .query((row, n) -> new Event(
                        row.getLong("position"),
                        row.getObject("id", UUID.class),
                        row.getString("type"),
                        row.getTimestamp("at").toInstant(),
                        json.readValue(row.getString("ids"), IDS),
                        row.getString("path")))
                .list();
    }
}
