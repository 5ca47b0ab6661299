package org.hito.firms.reminder;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.firms.service.Services;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL queries for unpaid charges, with the date of the last reminder. Initiatives on hold send no reminders. */
@Component
class UnpaidChargeTable {

    private static final Rows<UnpaidCharge> ROW = Rows.of(UnpaidCharge.class);

    private static final String SELECT = """
            SELECT * FROM (
              SELECT d.id AS charge, s.initiative, (d.recorded_at AT TIME ZONE :zone)::date AS known_since, d.price_pay_by AS pay_by,
                (SELECT c.promised_for FROM service_charge_change c WHERE c.delivery = d.id AND c.kind = 'PROMISED'
                  ORDER BY c.number DESC LIMIT 1) AS promised,
                (SELECT (max(greatest(q.asked_at, CASE WHEN q.contact IS NULL THEN q.closed_at END)) AT TIME ZONE :zone)::date
                  FROM business_question q WHERE q.subject = d.id) AS heard,
                EXISTS (SELECT 1 FROM business_question q WHERE q.subject = d.id AND q.contact IS NULL AND q.closed_at IS NULL) AS to_call
              FROM service_delivery d JOIN cluster_service s ON s.id = d.service JOIN initiative_view i ON i.id = s.initiative
              WHERE d.price_amount > coalesce((SELECT sum(p.amount) FROM finance_payment p WHERE p.delivery = d.id), 0)
                AND NOT d.written_off AND i.status NOT IN ('ON_HOLD', 'CLOSED')
            ) owed
            """;

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final InitiativeLocks locks;

    UnpaidChargeTable(JdbcClient jdbc, CommunityCalendar calendar, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.locks = locks;
    }

    /** Returns the charges whose payment is expected between two dates. */
    List<UnpaidCharge> expected(LocalDate first, LocalDate last) {
        return statement(SELECT
                        + " WHERE pay_by <= :last AND greatest(pay_by, promised) >= :first ORDER BY pay_by, charge")
                .param("first", first)
                .param("last", last)
                .query(ROW)
                .list();
    }

    /** Locks the charge, so that two instances handle it one after the other. */
    Optional<UnpaidCharge> locked(UUID charge) {
        locks.lockOwner(Services.INITIATIVE_OF_DELIVERY, charge);
        return statement(SELECT + " WHERE charge = :charge")
                .param("charge", charge)
                .query(ROW)
                .optional();
    }

    private JdbcClient.StatementSpec statement(String sql) {
        return jdbc.sql(sql).param("zone", calendar.zone().getId());
    }
}
