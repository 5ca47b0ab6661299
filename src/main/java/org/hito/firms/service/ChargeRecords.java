package org.hito.firms.service;

import static org.hito.audit.TrailedRecords.Match.COPY;
import static org.hito.audit.TrailedRecords.Match.EACH;
import static org.hito.audit.TrailedRecords.Match.LAST;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.ErasedWords;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.SummaryPages;
import org.hito.audit.record.TrailedRows;
import org.hito.organisation.register.Survivors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Where the trail holds which services were given, what firms were to pay for them and what they paid. */
@Component
class ChargeRecords implements TrailedRecords, SummaryPages {

    private static final String DELIVERY = "delivery";
    private static final String CHARGE = "charge";
    private static final String OF_SERVICE = " FROM service_delivery d JOIN cluster_service s ON s.id = d.service";

    private static final String PAYMENT = "payment";
    private static final String RECORDED = "recordedAt";
    private static final PagePath ONE = new PagePath("/charges/{id}");

    private static final List<String> GIVEN = List.of("id", "override", "line", "notes", "documents", "free", RECORDED);

    private static final Map<String, ChargeChange.Kind> CHANGED = Map.of(
            "actor.charge-corrected",
            ChargeChange.Kind.CORRECTED,
            "actor.charge-written-off",
            ChargeChange.Kind.WRITTEN_OFF,
            "actor.payment-promised",
            ChargeChange.Kind.PROMISED);

    private final TrailedRows rows;
    private final JdbcClient jdbc;

    ChargeRecords(TrailedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                new Kind(
                        CHARGE,
                        Set.of("actor.service-delivered", "actor.charge-corrected"),
                        List.of(DELIVERY),
                        List.of("price", "currency", "payBy"),
                        LAST,
                        of(
                                """
                                SELECT d.id AS delivery, s.initiative, d.price_amount AS price, d.price_currency AS currency,
                                  d.price_pay_by AS "payBy"
                                """
                                        + OF_SERVICE)),
                new Kind(
                        CHARGE,
                        Set.of("actor.service-delivered"),
                        List.of(DELIVERY),
                        List.of("day", AUTHOR),
                        LAST,
                        of("SELECT d.id AS delivery, s.initiative, d.day, d.recorded_by AS actor" + OF_SERVICE)),
                new Kind(
                        CHARGE,
                        Set.of("actor.charge-written-off", "actor.charge-corrected"),
                        List.of(DELIVERY),
                        List.of(STATUS),
                        COPY,
                        of(
                                "SELECT d.id AS delivery, s.initiative, CASE WHEN d.written_off THEN 'WRITTEN_OFF' END AS status"
                                        + OF_SERVICE),
                        (event, value) -> event.endsWith("-off") ? "WRITTEN_OFF" : null),
                new Kind(
                        CHARGE,
                        Set.of("actor.service-delivered"),
                        List.of(DELIVERY),
                        List.of("organisation"),
                        COPY,
                        of("SELECT d.id AS delivery, s.initiative, d.organisation" + OF_SERVICE),
                        new Survivors(jdbc)),
                new Kind(
                                CHARGE,
                                Set.of("actor.service-delivered"),
                                List.of(DELIVERY),
                                GIVEN,
                                COPY,
                                of(
                                        "SELECT d.id AS delivery, s.initiative, d.service AS id, d.override, d.line, d.notes, d.free, d.recorded_at AS \"recordedAt\", to_jsonb(d.evidence)::text AS \"documents:json\""
                                                + OF_SERVICE),
                                Reading::unlessErased)
                        .since(GIVEN.toArray(String[]::new)),
                // each time that something else was due, and each promise
                new Kind(
                                CHARGE,
                                CHANGED.keySet(),
                                List.of(DELIVERY),
                                List.of(STATUS, "promisedFor", "amountBefore", "payByBefore", "grounds", AUTHOR),
                                EACH,
                                of(
                                        """
                                        SELECT c.delivery, s.initiative, c.kind AS status, c.promised_for AS "promisedFor", c.amount_before AS "amountBefore",
                                          c.pay_by_before AS "payByBefore", c.grounds, c.person AS actor
                                        """
                                                + OF_SERVICE
                                                + " JOIN service_charge_change c ON c.delivery = d.id ORDER BY c.number"),
                                new Changes())
                        .since("amountBefore", "payByBefore", "grounds"),
                new Kind(
                                "service",
                                Set.of("actor.service-retired"),
                                List.of("id"),
                                List.of("retiredAt"),
                                COPY,
                                rows.of(
                                        "/services/{id}",
                                        "id",
                                        "SELECT id, initiative, retired_at AS \"retiredAt\" FROM cluster_service"))
                        .since("retiredAt")
                        .alwaysEntered(),
                new Kind(
                                "service",
                                Set.of("actor.service-registered"),
                                List.of("id"),
                                List.of("service", "line", "charging", "price", "currency", "description"),
                                LAST,
                                rows.of(
                                        "/services/{id}",
                                        "id",
                                        "SELECT id, initiative, name AS service, line, charging, price, currency, description FROM cluster_service"),
                                Reading::unlessErased)
                        .since("description"),
                new Kind(
                                PAYMENT,
                                Set.of("actor.service-paid"),
                                List.of(PAYMENT),
                                List.of(DELIVERY, "amount", "day", "documents", RECORDED, AUTHOR),
                                LAST,
                                of(
                                        "SELECT p.id AS payment, p.delivery, s.initiative, p.amount, p.day, p.recorded_by AS actor, p.recorded_at AS \"recordedAt\", to_jsonb(p.evidence)::text AS \"documents:json\""
                                                + OF_SERVICE + " JOIN service_payment p ON p.delivery = d.id"))
                        .since(DELIVERY, "documents", RECORDED));
    }

    /** A payment that was moved is missed where it was made, too. */
    @Override
    public Optional<Summary> summary(String page) {
        return ONE.thing(page)
                .map(charge -> new Summary(
                        Set.of(),
                        Set.of(PAYMENT),
                        it -> it.field().equals(DELIVERY) && charge.toString().equals(it.trail()),
                        false));
    }

    /** Of a promise the entry has its day. */
    private static final class Changes implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object value) {
            return event.equals(value)
                    ? String.valueOf(CHANGED.get(event))
                    : ErasedWords.areMarkedIn(value) ? UNTOLD : value;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return field.equals("promisedFor") ? "day" : field;
        }
    }

    private Rows of(String query) {
        return rows.of("/charges/{id}", DELIVERY, query);
    }
}
