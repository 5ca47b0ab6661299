package org.hito.firms.service;

import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.organisation.register.OrganisationLocks;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to service deliveries. */
@Component
class DeliveryTable {

    private static final Rows<ServiceDelivery> ROW = Rows.of(ServiceDelivery.class);

    private static final String SELECT = """
            SELECT d.*, s.name AS service_name, s.initiative, i.name AS initiative_name, o.name AS firm
            FROM service_delivery d
            JOIN cluster_service s ON s.id = d.service
            JOIN initiative_view i ON i.id = s.initiative
            JOIN organisation_view o ON o.id = d.organisation
            """;

    /** A delivery with a price is for the team and auditors: with the totals, it would show what that firm owes. */
    private static final String READABLE =
            " AND (d.price_amount IS NULL OR :audit OR EXISTS (SELECT 1 FROM %s mine WHERE mine.initiative = i.id AND mine.person = :person))"
                    .formatted(Team.TODAY);

    /** Null components do not filter. */
    record Filter(
            @Nullable UUID initiative,
            @Nullable UUID service,
            @Nullable UUID firm,
            @Nullable ServiceLine line) {}

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final OrganisationLocks locks;

    DeliveryTable(JdbcClient jdbc, InitiativeAccess access, OrganisationLocks locks) {
        this.access = access;
        this.jdbc = jdbc;
        this.locks = locks;
    }

    /** Locks the firm, so that its deliveries are recorded one at a time. Returns false if there is no such firm. */
    boolean lockFirm(UUID organisation) {
        return locks.lock(organisation);
    }

    /**
     * Returns the firm's last free delivery of the line between two dates, both exclusive.
     *
     * @param corrected a delivery to ignore, together with those that the council allowed in spite of it; or null
     */
    Optional<ServiceDelivery> free(
            UUID organisation, ServiceLine line, LocalDate after, LocalDate before, @Nullable UUID corrected) {
        return jdbc.sql(SELECT + " WHERE d.organisation = ? AND d.line = ? AND d.free AND d.day > ? AND d.day < ?"
                        + " AND d.id IS DISTINCT FROM ?::uuid"
                        + " AND NOT EXISTS (SELECT 1 FROM service_override v WHERE v.id = d.override AND v.earlier = ?::uuid)"
                        + " AND i.exclusion IS NULL ORDER BY d.day DESC, d.recorded_at DESC LIMIT 1")
                .params(organisation, line.name(), after, before)
                .param(corrected)
                .param(corrected)
                .query(ROW)
                .optional();
    }

    /** Returns the firms that received a free service of the line between two dates, both exclusive. */
    List<UUID> firms(ServiceLine line, LocalDate after, LocalDate before) {
        return jdbc.sql(
                        "SELECT DISTINCT organisation FROM service_delivery WHERE line = ? AND free AND day > ? AND day < ? AND "
                                + Exclusion.reported("(SELECT initiative FROM cluster_service WHERE id = service)"))
                .params(line.name(), after, before)
                .query(UUID.class)
                .list();
    }

    Optional<ServiceDelivery> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE d.id = ?").param(id).query(ROW).optional();
    }

    /** The payments for a delivery that are not annulled. */
    List<UUID> payments(UUID delivery) {
        return jdbc.sql("SELECT id FROM finance_payment WHERE delivery = ? ORDER BY day, id")
                .param(delivery)
                .query(UUID.class)
                .list();
    }

    /** Returns all deliveries to a firm, newest first. */
    List<ServiceDelivery> ofFirm(UUID organisation) {
        return jdbc.sql(SELECT + " WHERE d.organisation = ? ORDER BY d.day DESC, d.recorded_at DESC, d.id")
                .param(organisation)
                .query(ROW)
                .list();
    }

    /** Returns a page plus one row, newest first, from the initiatives that the current user may see. */
    List<ServiceDelivery> page(Filter filter, @Nullable Cursor before, int rows) {
        var query = access.bind(jdbc.sql(SELECT + " WHERE " + InitiativeAccess.SEEN + READABLE
                        + (filter.initiative() == null ? "" : " AND i.id = :initiative")
                        + (filter.service() == null ? "" : " AND d.service = :service")
                        + (filter.firm() == null ? "" : " AND d.organisation = :firm")
                        + (filter.line() == null ? "" : " AND d.line = :line")
                        + (before == null ? "" : " AND (d.recorded_at, d.id) < (:at, :id)")
                        + " ORDER BY d.recorded_at DESC, d.id DESC LIMIT :rows"))
                .param("initiative", filter.initiative())
                .param("service", filter.service())
                .param("firm", filter.firm())
                .param("line", filter.line() == null ? null : filter.line().name())
                .param("rows", rows);
        query = before == null
                ? query
                : query.param("at", Timestamp.from(before.instant(0))).param("id", before.id(1));
        return query.query(ROW).list();
    }

    /** The deliveries of a service that the current user may read, the latest first. */
    SqlSource<ServiceDelivery> source(UUID service) {
        return SqlSource.of(jdbc, SELECT + " WHERE d.service = :service AND " + InitiativeAccess.SEEN + READABLE, ROW)
                .bind(access::bind)
                .param("service", service)
                .descending(SortKey.time("recorded_at"));
    }

    void add(ServiceDelivery it) {
        Price price = it.price();
        jdbc.sql("""
                        INSERT INTO service_delivery
                          (id, service, organisation, line, free, day, notes, evidence, override, recorded_by, recorded_at,
                           price_amount, price_currency, price_pay_by)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.service())
                .param(it.organisation())
                .param(it.line().name())
                .param(it.free())
                .param(it.day())
                .param(it.notes())
                .param(it.evidence().toArray(String[]::new))
                .param(it.override())
                .param(it.recordedBy())
                .param(Timestamp.from(it.recordedAt()))
                .param(price == null ? null : price.amount())
                .param(price == null ? null : price.currency())
                .param(price == null ? null : price.payBy())
                .update();
    }
}
