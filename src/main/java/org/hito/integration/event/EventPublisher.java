package org.hito.integration.event;

import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.hito.audit.AuditOutbox;
import org.hito.audit.AuditOutbox.QueuedEntry;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordTypes;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns committed audit entries into the event feed that other systems poll. Transactions commit in any order, so they
 * cannot number their own events: a poller would skip a low number that commits late. Positions are therefore assigned
 * here, after the commit and under one lock for all instances.
 */
@Component
class EventPublisher implements SmartInitializingSingleton {

    private static final int BATCH = 2_000;

    /** A position is at least the time in microseconds, so that a restored backup does not reuse positions that a poller has passed. */
    private static final String NEXT_POSITION =
            "SELECT greatest(max(position) + 1, CAST(extract(epoch FROM now()) * 1000000 AS bigint)) FROM integration_event";

    private static final String INSERT =
            "INSERT INTO integration_event (id, type, at, initiative, record, ids, path, position) VALUES (?, ?, ?, ?, ?, ?, ?, ?)";

    private final AuditOutbox outbox;
    private final RecordTypes types;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final JsonMapper json;

    EventPublisher(
            AuditOutbox outbox,
            RecordTypes types,
            JdbcTemplate jdbc,
            TransactionTemplate transaction,
            JsonMapper json) {
        this.outbox = outbox;
        this.types = types;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.json = json;
    }

    @Override
    public void afterSingletonsInstantiated() {
        outbox.subscribe(types.all(PublishedEvents.class).stream()
                .flatMap(it -> it.sources().stream())
                .flatMap(it -> it.auditEvents().stream())
                .distinct()
                .toList());
    }

    /** Publishes everything that was committed before this call. Readers call it; the schedule only keeps the backlog short. */
    @Scheduled(initialDelayString = "6h", fixedDelayString = "6h")
    void publish() {
        boolean more = !outbox.isEmpty();
        while (more) {
            more = Boolean.TRUE.equals(transaction.execute(status -> publishBatch()));
        }
    }

    /** Returns whether the batch was full. */
    private boolean publishBatch() {
        jdbc.execute("SELECT pg_advisory_xact_lock(hashtext('integration.events'))");
        List<QueuedEntry> entries = outbox.take(BATCH);
        List<NewEvent> events = events(entries);
        AtomicLong position = new AtomicLong(Objects.requireNonNull(jdbc.queryForObject(NEXT_POSITION, Long.class)));
        jdbc.batchUpdate(INSERT, events, BATCH, (row, event) -> {
            row.setObject(1, event.id());
            row.setString(2, event.type());
            row.setTimestamp(3, Timestamp.from(event.at()));
            row.setObject(4, event.initiative());
            row.setObject(5, event.record());
            row.setString(6, json.writeValueAsString(event.ids()));
            row.setString(7, event.path());
            row.setLong(8, position.getAndIncrement());
        });
        return entries.size() >= BATCH;
    }

    /** One change can write several entries, such as a session's new date and new place. It gives one event. */
    private List<NewEvent> events(List<QueuedEntry> entries) {
        List<PublishedEvents> declarations = types.all(PublishedEvents.class);
        List<NewEvent> events = new ArrayList<>();
        Map<String, Change> latestOfStream = new HashMap<>();
        for (QueuedEntry queued : entries) {
            for (NewEvent event : NewEvent.all(queued.entry(), declarations)) {
                Change change = new Change(queued.transaction(), event.type(), event.ids());
                Change previous = latestOfStream.put(queued.entry().stream(), change);
                if (change.transaction() == null || !change.equals(previous)) {
                    events.add(event);
                }
            }
        }
        return events;
    }

    private record Change(@Nullable Long transaction, String type, Map<String, String> ids) {}
}
