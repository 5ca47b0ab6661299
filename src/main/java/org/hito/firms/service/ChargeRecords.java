package org.hito.firms.service;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.Match.COPY;
import static org.hito.audit.Comparison.Match.EACH;
import static org.hito.audit.Comparison.Match.LAST;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.READERS;
import static org.hito.audit.record.ReadRule.TEAM;
import static org.hito.audit.record.RetentionClass.MONEY;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.annulment.Annulments;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.DisplayedRecords;
import org.hito.audit.record.EntryLinks;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.LoggedVersions;
import org.hito.audit.record.MergedOrganisationIds;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.receivable.ChargeChange;
import org.hito.finance.receivable.ChargeReader;
import org.hito.finance.receivable.Payment;
import org.hito.firms.FirmAuditEvents;
import org.hito.initiative.TeamAccess;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the record types (entity metadata) for an initiative's services, their deliveries to firms with charges and
 * payments, and requests to repeat a free service.
 */
@Component
class ChargeRecords implements RecordDeclaration {

    private static final String DELIVERY = "delivery";
    private static final String CHARGE = "charge";
    private static final String OF_SERVICE = " FROM service_delivery d JOIN cluster_service s ON s.id = d.service";

    private static final String PAYMENT = "payment";
    private static final String RECORDED = "recordedAt";
    private static final PagePath ONE = new PagePath("/charges/{id}");

    private static final List<String> GIVEN = List.of("id", "override", "line", "notes", "documents", "free", RECORDED);

    private static final Map<String, ChargeChange.Kind> CHANGED = Map.of(
            FinanceAuditEvents.CHARGE_CORRECTED,
            ChargeChange.Kind.CORRECTED,
            FinanceAuditEvents.CHARGE_WRITTEN_OFF,
            ChargeChange.Kind.WRITTEN_OFF,
            FinanceAuditEvents.PAYMENT_PROMISED,
            ChargeChange.Kind.PROMISED);

    private final AuditedRows rows;
    private final JdbcClient jdbc;
    private final Services services;
    private final ChargeReader chargeReader;

    ChargeRecords(AuditedRows rows, JdbcClient jdbc, Services services, ChargeReader chargeReader) {
        this.rows = rows;
        this.jdbc = jdbc;
        this.services = services;
        this.chargeReader = chargeReader;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("service", "cluster_service")
                        .comparedBy(this::serviceComparisons)
                        .readableBy(READERS)
                        .searchable(Searchable.of("service", "cluster_service it", "it.name", "/services/{it.id}"))
                        .events(FirmAuditEvents.SERVICE_REGISTERED, FirmAuditEvents.SERVICE_RETIRED)
                        .amendable("service", FirmAuditEvents.SERVICE_CORRECTED, FirmAuditEvents.SERVICE_ANNULLED)
                        .retainedAs(
                                MONEY,
                                FirmAuditEvents.SERVICE_REGISTERED,
                                FirmAuditEvents.SERVICE_RETIRED,
                                FirmAuditEvents.SERVICE_CORRECTED,
                                FirmAuditEvents.SERVICE_ANNULLED)
                        .ownedBy("initiative")
                        .page("/services/{id}")
                        .listedOn("/initiatives/{id}/services")
                        .titledBy("name")
                        .linkedBy(EntryLinks.idOrSubject("service", "actor.service-"), 90, services::get),
                RecordType.of("service-override", "service_override")
                        .notCompared(
                                "requests for a second free service",
                                "The vote and the service that was delivered are compared.")
                        .readableBy(READERS)
                        .notSearchable("It has no name; the search finds its service and its decision")
                        .events(
                                FirmAuditEvents.SERVICE_OVERRIDE_ASKED,
                                FirmAuditEvents.SERVICE_OVERRIDE_GRANTED,
                                FirmAuditEvents.SERVICE_OVERRIDE_REFUSED)
                        .retainedAs(MONEY)
                        .referencesOrganisation("organisation")
                        .page("/service-overrides/{id}")
                        .titledByNameOf("organisation", "organisation"),
                RecordType.of("charge", "service_delivery")
                        .liveTable(LiveTable.of(
                                        "service-deliveries",
                                        "service_delivery it JOIN cluster_service s ON s.id = it.service",
                                        "/services/{s.id}")
                                .files("it.evidence")
                                .initiative("s.initiative")
                                .reference("service", "s.id", "s.name")
                                .organisation("it.organisation")
                                .code("line", "it.line", "ServiceLine")
                                .date("date", "it.day"))
                        .searchable(Searchable.of(
                                        "charge",
                                        "service_delivery it JOIN organisation o ON o.id = it.organisation JOIN cluster_service s ON s.id = it.service AND it.price_amount IS NOT NULL",
                                        "o.name",
                                        "/charges/{it.id}")
                                .matching(Searchable.ORGANISATION)
                                .inInitiative("s.initiative")
                                .noting("s.name")
                                .dated("it.day"))
                        .parts("service_charge_change", "service_payment")
                        .readableBy(TEAM)
                        .events(
                                FinanceAuditEvents.CHARGE_CORRECTED,
                                FinanceAuditEvents.CHARGE_WRITTEN_OFF,
                                FinanceAuditEvents.PAYMENT_PROMISED,
                                SharedAuditEvents.PAYMENT_ANNULLED,
                                FinanceAuditEvents.SERVICE_PAID)
                        .with(LoggedVersions.ofReplacedRecord(
                                Set.of(FinanceAuditEvents.SERVICE_PAID), Set.of(PAYMENT), "amount", "day", "documents"))
                        .with(PublishedEvents.of("payment", "/charges/{delivery}", DELIVERY, PAYMENT)
                                .on("recorded", FinanceAuditEvents.SERVICE_PAID)
                                .on("annulled", SharedAuditEvents.PAYMENT_ANNULLED)
                                .visibleToTeam())
                        .events(ReadRule.DELIVERY, FirmAuditEvents.SERVICE_DELIVERED)
                        .amendable(DELIVERY, FirmAuditEvents.DELIVERY_CORRECTED, FirmAuditEvents.DELIVERY_ANNULLED)
                        .retainedAs(MONEY)
                        .ownedBy("(SELECT initiative FROM cluster_service WHERE id = it.service)")
                        .referencesOrganisation("organisation")
                        .page("/charges/{id}")
                        .page("/service-deliveries/{id}")
                        .titledBy("""
                                (SELECT s.name || ' · ' || o.name FROM cluster_service s, organisation o
                                  WHERE s.id = it.service AND o.id = it.organisation)
                                """)
                        .linkedBy("delivery", 80, chargeReader::get)
                        .files(PageFiles.of("/charges/{id}", """
                                SELECT d.id, s.initiative, p.evidence AS files
                                FROM cluster_service s JOIN service_delivery d ON d.service = s.id JOIN service_payment p ON p.delivery = d.id
                                """))
                        .shownOn(PageContent.list("/charges", "charge", "payment", Annulments.COMPARISON))
                        .shownOn(PageContent.known(
                                "/actors/{id}",
                                "SELECT '/charges/' || id FROM service_delivery WHERE organisation = :id",
                                "charge",
                                "payment"))
                        .shownOn(PageContent.known(
                                "/charges/{id}",
                                "SELECT '/actors/' || organisation FROM service_delivery WHERE id = :id",
                                "organisation"))
                        .shownOn(this::summary)
                        .comparedBy(this::comparisons));
    }

    /** A delivery keeps the line and the price of its day, so a correction concerns later ones only. */
    @Bean
    static RowCorrections serviceRegister(Registers registers, TeamAccess team) {
        return registers
                .corrections("service")
                .titledBy("it.name")
                .shownOn("/services/{it.id}")
                .listedOn("/initiatives/{it.initiative}/services")
                .writableBy(row -> team.permission(row.initiative()))
                .form("register-service", "name", "line", "charging", "price", "currency", "description");
    }

    private List<Comparison> comparisons() {
        return List.of(
                Annulments.comparison(
                        rows,
                        Payment.TYPE,
                        SharedAuditEvents.PAYMENT_ANNULLED,
                        "/charges/{id}",
                        DELIVERY,
                        "SELECT id, delivery AS page FROM service_payment"),
                new Comparison(
                        CHARGE,
                        Set.of(FirmAuditEvents.SERVICE_DELIVERED, FinanceAuditEvents.CHARGE_CORRECTED),
                        List.of(DELIVERY),
                        List.of("price", "currency", "payBy"),
                        LAST,
                        of("""
                                SELECT d.id AS delivery, s.initiative, d.price_amount AS price, d.price_currency AS currency,
                                  d.price_pay_by AS "payBy"
                                """ + OF_SERVICE)),
                new Comparison(
                        CHARGE,
                        Set.of(FirmAuditEvents.SERVICE_DELIVERED),
                        List.of(DELIVERY),
                        List.of("day", AUTHOR),
                        LAST,
                        of("SELECT d.id AS delivery, s.initiative, d.day, d.recorded_by AS actor" + OF_SERVICE)),
                new Comparison(
                        CHARGE,
                        Set.of(FinanceAuditEvents.CHARGE_WRITTEN_OFF, FinanceAuditEvents.CHARGE_CORRECTED),
                        List.of(DELIVERY),
                        List.of(STATUS),
                        COPY,
                        of(
                                "SELECT d.id AS delivery, s.initiative, CASE WHEN d.written_off THEN 'WRITTEN_OFF' END AS status"
                                        + OF_SERVICE),
                        (event, value) -> event.endsWith("-off") ? "WRITTEN_OFF" : null),
                new Comparison(
                        CHARGE,
                        Set.of(FirmAuditEvents.SERVICE_DELIVERED),
                        List.of(DELIVERY),
                        List.of("organisation"),
                        COPY,
                        of("SELECT d.id AS delivery, s.initiative, d.organisation" + OF_SERVICE),
                        new MergedOrganisationIds(jdbc)),
                new Comparison(
                                CHARGE,
                                Set.of(FirmAuditEvents.SERVICE_DELIVERED),
                                List.of(DELIVERY),
                                GIVEN,
                                COPY,
                                of(
                                        "SELECT d.id AS delivery, s.initiative, d.service AS id, d.override, d.line, d.notes, d.free, d.recorded_at AS \"recordedAt\", to_jsonb(d.evidence)::text AS \"documents:json\""
                                                + OF_SERVICE),
                                Reading::unlessErased)
                        .since(GIVEN.toArray(String[]::new)),
                // every correction, write-off and payment promise
                new Comparison(
                                CHARGE,
                                CHANGED.keySet(),
                                List.of(DELIVERY),
                                List.of(STATUS, "promisedFor", "amountBefore", "payByBefore", "grounds", AUTHOR),
                                EACH,
                                of("""
                                        SELECT c.delivery, s.initiative, c.kind AS status, c.promised_for AS "promisedFor", c.amount_before AS "amountBefore",
                                          c.pay_by_before AS "payByBefore", c.grounds, c.person AS actor
                                        """
                                        + OF_SERVICE
                                        + " JOIN service_charge_change c ON c.delivery = d.id ORDER BY c.number"),
                                new Changes())
                        .since("amountBefore", "payByBefore", "grounds"),
                new Comparison(
                                PAYMENT,
                                Set.of(FinanceAuditEvents.SERVICE_PAID),
                                List.of(PAYMENT),
                                List.of(DELIVERY, "amount", "day", "documents", RECORDED, AUTHOR),
                                LAST,
                                of(
                                        "SELECT p.id AS payment, p.delivery, s.initiative, p.amount, p.day, p.recorded_by AS actor, p.recorded_at AS \"recordedAt\", to_jsonb(p.evidence)::text AS \"documents:json\""
                                                + OF_SERVICE + " JOIN service_payment p ON p.delivery = d.id"))
                        .since(DELIVERY, "documents", RECORDED));
    }

    private List<Comparison> serviceComparisons() {
        return List.of(
                new Comparison(
                                "service",
                                Set.of(FirmAuditEvents.SERVICE_RETIRED),
                                List.of("id"),
                                List.of("retiredAt"),
                                COPY,
                                rows.of(
                                        "/services/{id}",
                                        "id",
                                        "SELECT id, initiative, retired_at AS \"retiredAt\" FROM cluster_service"))
                        .since("retiredAt")
                        .alwaysEntered(),
                new Comparison(
                                "service",
                                Set.of(FirmAuditEvents.SERVICE_REGISTERED),
                                List.of("id"),
                                List.of("service", "line", "charging", "price", "currency", "description"),
                                LAST,
                                rows.of(
                                        "/services/{id}",
                                        "id",
                                        "SELECT id, initiative, name AS service, line, charging, price, currency, description FROM cluster_service"),
                                Reading::unlessErased)
                        .since("description"));
    }

    /** A payment that was moved to another charge is also reported on the page of its original charge. */
    private Optional<DisplayedRecords> summary(String page) {
        return ONE.thing(page)
                .map(charge -> new DisplayedRecords(
                        Set.of(),
                        Set.of(PAYMENT),
                        it -> it.field().equals(DELIVERY) && charge.toString().equals(it.trail()),
                        false));
    }

    /** The audit entry of a promise stores the promised date under the key "day". */
    private static final class Changes implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object value) {
            return event.equals(value)
                    ? String.valueOf(CHANGED.get(event))
                    : ErasureTerms.areMarkedIn(value) ? UNTOLD : value;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return field.equals("promisedFor") ? "day" : field;
        }
    }

    /** A free delivery has no charge, and appears on the page of its service. */
    private Rows of(String query) {
        return rows.of("/charges/{id}", DELIVERY, """
                SELECT q.*, (SELECT '/services/' || d.service FROM service_delivery d
                             WHERE d.id = q.delivery AND d.price_amount IS NULL) AS shown_on
                FROM (%s) q
                """.formatted(query));
    }
}
