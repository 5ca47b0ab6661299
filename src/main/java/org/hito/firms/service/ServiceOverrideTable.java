package org.hito.firms.service;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the requests for a council's exception to repeat a free service. */
@Component
class ServiceOverrideTable {

    private static final Rows<ServiceOverride> ROW = Rows.of(ServiceOverride.class);

    private static final String SELECT = """
            SELECT v.*, s.name AS service_name, s.line, s.initiative, i.name AS initiative_name, o.name AS firm, d.id AS delivery
            FROM service_override v
            JOIN cluster_service s ON s.id = v.service
            JOIN initiative_view i ON i.id = s.initiative
            JOIN organisation_view o ON o.id = v.organisation
            LEFT JOIN service_delivery d ON d.override = v.id
            """;

    private final JdbcClient jdbc;

    ServiceOverrideTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<ServiceOverride> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE v.id = ?").param(id).query(ROW).optional();
    }

    Optional<ServiceOverride> ofItem(UUID item) {
        return jdbc.sql(SELECT + " WHERE v.item = ?").param(item).query(ROW).optional();
    }

    /** Returns an exception that the council has granted and no delivery has used. The caller holds the firm's lock. */
    Optional<ServiceOverride> usable(UUID service, UUID organisation) {
        return jdbc.sql(SELECT + " WHERE v.service = ? AND v.organisation = ? AND v.status = 'GRANTED' AND d.id IS NULL"
                        + " ORDER BY v.decided_at LIMIT 1")
                .params(service, organisation)
                .query(ROW)
                .optional();
    }

    List<ServiceOverride> ofService(UUID service) {
        return jdbc.sql(SELECT + " WHERE v.service = ? ORDER BY v.requested_at DESC, v.id")
                .param(service)
                .query(ROW)
                .list();
    }

    /** Returns a page plus one row, newest first. */
    List<ServiceOverride> page(Collection<UUID> initiatives, @Nullable Cursor before, int rows) {
        var query = jdbc.sql(SELECT + " WHERE s.initiative = ANY (:initiatives)"
                        + (before == null ? "" : " AND (v.requested_at, v.id) < (:at, :id)")
                        + " ORDER BY v.requested_at DESC, v.id DESC LIMIT :rows")
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("rows", rows);
        query = before == null
                ? query
                : query.param("at", Timestamp.from(before.instant(0))).param("id", before.id(1));
        return query.query(ROW).list();
    }

    void add(UUID id, UUID service, ServiceDelivery earlier, UUID item, String grounds, UUID by, Instant now) {
        jdbc.sql("""
                        INSERT INTO service_override (id, service, organisation, earlier, item, grounds, status, requested_by, requested_at)
                        VALUES (?, ?, ?, ?, ?, ?, 'PENDING', ?, ?)
                        """)
                .params(id, service, earlier.organisation(), earlier.id(), item, grounds, by, Timestamp.from(now))
                .update();
    }

    void decide(UUID id, ServiceOverride.Status status, UUID round, Instant at) {
        jdbc.sql("UPDATE service_override SET status = ?, round = ?, decided_at = ? WHERE id = ?")
                .params(status.name(), round, Timestamp.from(at), id)
                .update();
    }
}
