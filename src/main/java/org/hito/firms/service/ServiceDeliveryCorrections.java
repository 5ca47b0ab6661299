package org.hito.firms.service;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.DependentRecords;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.DirectorMoneyNotifier;
import org.hito.finance.receivable.Payment;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotFound;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.hito.register.StoredRow;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Configures how the record of a service delivered to a firm is corrected or annulled. Its price and due date are corrected
 * on the charge instead.
 */
@Component
class ServiceDeliveryCorrections {

    private static final String FIRM = "organisation";
    private static final String DAY = "day";

    private final Services services;
    private final DeliveryTable deliveries;
    private final FreeServiceLimit freeServiceLimit;
    private final DeliveryFirmOptions deliveryFirmOptions;
    private final Participation participation;
    private final ClosedYearGuard closedYearGuard;
    private final DirectorMoneyNotifier director;
    private final AnnullableRecordLoader records;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final ApplicationEventPublisher events;

    ServiceDeliveryCorrections(
            Services services,
            DeliveryTable deliveries,
            FreeServiceLimit freeServiceLimit,
            DeliveryFirmOptions deliveryFirmOptions,
            Participation participation,
            ClosedYearGuard closedYearGuard,
            DirectorMoneyNotifier director,
            AnnullableRecordLoader records,
            TeamAccess team,
            CommunityCalendar calendar,
            ApplicationEventPublisher events) {
        this.services = services;
        this.deliveries = deliveries;
        this.freeServiceLimit = freeServiceLimit;
        this.deliveryFirmOptions = deliveryFirmOptions;
        this.participation = participation;
        this.closedYearGuard = closedYearGuard;
        this.director = director;
        this.records = records;
        this.team = team;
        this.calendar = calendar;
        this.events = events;
    }

    @Bean
    RowCorrections deliveryCorrectionRegister(Registers registers) {
        return registers
                .corrections("delivery")
                .ownedBy("(SELECT initiative FROM cluster_service WHERE id = it.service)")
                .titledBy("""
                        (SELECT s.name || ' · ' || o.name FROM cluster_service s, organisation_view o
                          WHERE s.id = it.service AND o.id = it.organisation)
                        """)
                .listedOn("/services/{it.service}")
                .writableBy(row -> team.permission(row.initiative()))
                .form("deliver-service", "firm=organisation", DAY, "notes", "evidence")
                .prefilledBy(row -> new FormPrefill(null, Map.of("firms", firms(row))))
                .openChoice("firm", deliveryFirmOptions::named)
                .checkedBy(this::check)
                .beforeSave(this::applyFreeServiceRule)
                .keptBy(this::requireAnnullable)
                .announcedBy(this::protectMoney)
                .parts("service_payment", "service_charge_change", "service_charge_due");
    }

    /** All participants, and the other firms that the form of a new delivery offers. */
    private List<FormOption> firms(StoredRow row) {
        Map<String, FormOption> firms = new LinkedHashMap<>();
        participation.options(row.initiative()).forEach(it -> firms.put(it.value(), it));
        deliveryFirmOptions
                .offered(services.get(row.id("service")), List.of())
                .forEach(it -> firms.putIfAbsent(it.value(), it));
        return List.copyOf(firms.values());
    }

    private List<FieldError> check(StoredRow row, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notInFuture(DAY, calendar));
        Price price = services.delivery(row.id()).price();
        if (errors.isEmpty()
                && price != null
                && answers.day(DAY).filter(price.payBy()::isBefore).isPresent()) {
            errors.add(FieldError.notAfter(DAY, price.payBy()));
        }
        return errors;
    }

    /** An exception of the council stays with the delivery while its firm stays the same. */
    private void applyFreeServiceRule(StoredRow row, ObjectNode columns) {
        ServiceDelivery stored = services.delivery(row.id());
        UUID firm = UUID.fromString(columns.path(FIRM).asString(row.text(FIRM)));
        LocalDate day = LocalDate.parse(columns.path(DAY).asString());
        boolean sameFirm = firm.equals(stored.organisation());
        if (sameFirm && (day.equals(stored.day()) || stored.override() != null)) {
            return;
        }
        if (!deliveries.lockFirm(firm)) {
            throw new NotFound("problem.actor-not-found");
        }
        if (stored.free()) {
            UUID exception = freeServiceLimit.exceptionFor(stored.service(), stored.line(), firm, day, row.id());
            columns.put("override", Objects.toString(exception, null));
            if (!sameFirm) {
                participation.mustTakePart(row.initiative(), firm);
            }
        }
    }

    /** Only the notes and files of a charged delivery change without affecting money. */
    private void protectMoney(StoredRow row, ObjectNode columns, String grounds) {
        ServiceDelivery stored = services.delivery(row.id());
        boolean corrected = !columns.isEmpty();
        LocalDate day = LocalDate.parse(columns.path(DAY).asString(row.text(DAY)));
        boolean sameFirm = columns.path(FIRM).asString(row.text(FIRM)).equals(row.text(FIRM));
        if (stored.price() == null || corrected && sameFirm && day.equals(stored.day())) {
            return;
        }
        requireUnpaid(row);
        closedYearGuard.announce(row.initiative(), grounds, stored.day(), day);
        director.changed(row.initiative(), corrected, row.title(), row.page());
        if (!corrected || !sameFirm) {
            events.publishEvent(new QuestionSubjectWithdrawn(row.id()));
        }
    }

    private void requireAnnullable(StoredRow row) {
        ServiceDelivery stored = services.delivery(row.id());
        if (stored.price() != null) {
            requireUnpaid(row);
            closedYearGuard.permission(row.initiative(), stored.day()).require();
        }
    }

    private void requireUnpaid(StoredRow row) {
        List<DependentRecords.Dependent> payments = deliveries.payments(row.id()).stream()
                .map(id -> records.find(Payment.TYPE, id).orElseThrow())
                .map(it -> new DependentRecords.Dependent(it.type(), it.id(), it.title(), it.path()))
                .toList();
        if (!payments.isEmpty()) {
            throw new DependentRecords("problem.delivery-paid", payments);
        }
    }
}
