package org.hito.firms.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.finance.receivable.Payment;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The rules for correcting services and their deliveries. */
@HitoTest
class DeliveryCorrectionTest {

    private static final String DELIVERY = "delivery";
    private static final String REMINDER = "Recordar un pago";

    @Autowired
    ApplicationContext context;

    private MoneyFixture fixture;
    private String firm;

    @BeforeEach
    void addFirm() {
        fixture = new MoneyFixture(context);
        firm = fixture.firm("Telares");
    }

    @AfterEach
    void raisesNoAlarm() {
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void theFreeServiceRuleAppliesToCorrectedValuesAndForgetsAnAnnulledDelivery() {
        String service = ServiceSample.register(fixture, "Curso", "FREE");
        String other = fixture.firm("Hilos");
        String first = deliver(service, firm, fixture.today);
        String second = deliver(service, other, fixture.today);
        String old = deliver(service, firm, fixture.today.minusMonths(30));

        assertThat(fixture.correct(409, DELIVERY, second, "firm", firm).toString())
                .contains("service-already-given");
        fixture.correct(409, DELIVERY, old, "day", fixture.today.minusMonths(3));
        fixture.correct(200, DELIVERY, first, "day", fixture.today.minusDays(1));
        fixture.annul(200, DELIVERY, first);
        fixture.correct(200, DELIVERY, second, "firm", firm);

        deliver(service, other, fixture.today);
    }

    @Test
    void aFreeDeliveryCannotMoveToAFirmThatIsNotAdmitted() {
        String delivery = deliver(ServiceSample.register(fixture, "Curso", "FREE"), firm, fixture.today);

        fixture.correct(
                409,
                DELIVERY,
                delivery,
                "firm",
                fixture.organisation("FIRM").path("id").asString());
    }

    @Test
    void paymentsAreAnnulledFirst() {
        String delivery = deliver(ServiceSample.register(fixture, "Curso", "CHARGED"), firm, fixture.today);
        String payment = pay(delivery);

        assertThat(fixture.annul(409, DELIVERY, delivery).at("/records/0/id").asString())
                .isEqualTo(payment);
        fixture.correct(409, DELIVERY, delivery, "firm", fixture.firm("Hilos"));
        fixture.correct(200, DELIVERY, delivery, "notes", "Dos visitas");
        assertThat(fixture.page("/charges/" + delivery)).contains("/records/delivery/" + delivery);

        fixture.annul(200, Payment.TYPE, payment);
        fixture.correct(200, DELIVERY, delivery, "day", fixture.today.minusDays(1));
        assertThat(fixture.differences()).isEmpty();
        fixture.annul(200, DELIVERY, delivery);
        assertThat(fixture.page("/initiatives/" + fixture.stage.initiative() + "/annulled"))
                .contains("Curso");
        fixture.page("/initiatives/" + fixture.stage.initiative() + "/history");
    }

    @Test
    void aDeliveryKeepsItsPriceAndPreventsTheAnnulmentOfItsService() {
        String service = ServiceSample.register(fixture, "Curso", "CHARGED");
        String delivery = deliver(service, firm, fixture.today);

        fixture.correct(200, "service", service, "price", 700_000);

        assertThat(fixture.get("/api/charges/" + delivery).path("amount").asInt())
                .isEqualTo(500_000);
        assertThat(fixture.annul(409, "service", service).at("/records/0/id").asString())
                .isEqualTo(delivery);
    }

    @Test
    void onlyTheDirectorAnnulsAChargeOfAClosedYear() {
        LocalDate lastYear = fixture.today.minusYears(1);
        String delivery = deliver(ServiceSample.register(fixture, "Curso", "CHARGED"), firm, lastYear);
        fixture.post(201, fixture.path() + "/closed-years", Map.of("year", lastYear.getYear()));

        String annul = "POST /api/records/delivery/" + delivery + "/annul";
        fixture.api.call(409, fixture.member("PROFESSIONAL"), annul, Map.of("grounds", MoneyFixture.GROUNDS));
        fixture.annul(200, DELIVERY, delivery);
    }

    @Test
    void aReminderEndsWhenItsDeliveryMovesToAnotherFirmOrIsAnnulled() {
        String delivery = deliver(ServiceSample.register(fixture, "Curso", "CHARGED"), firm, fixture.today);
        remind(delivery);

        fixture.correct(200, DELIVERY, delivery, "firm", fixture.firm("Hilos"));
        assertThat(fixture.get("/api/tasks").toString()).doesNotContain(REMINDER);

        remind(delivery);
        fixture.annul(200, DELIVERY, delivery);
        assertThat(fixture.get("/api/tasks").toString()).doesNotContain(REMINDER);
    }

    @Test
    void aReminderThatHasLostItsDeliveryCanBeWithdrawnOnAPage() {
        String reminder = remind(deliver(ServiceSample.register(fixture, "Curso", "CHARGED"), firm, fixture.today));
        context.getBean(JdbcClient.class)
                .sql("UPDATE business_question SET subject = gen_random_uuid() WHERE id = ?::uuid")
                .param(reminder)
                .update();
        assertThat(fixture.page("/initiatives/" + fixture.stage.initiative() + "/needs"))
                .contains(reminder);

        fixture.api.call(
                204, fixture.stage.director(), "DELETE " + fixture.path() + "/needs/questions/" + reminder, null);

        assertThat(fixture.get("/api/tasks").toString()).doesNotContain(REMINDER);
    }

    private String remind(String delivery) {
        String reminder = fixture.post(201, "/api/charges/" + delivery + "/reminders", Map.of())
                .path("id")
                .asString();
        assertThat(fixture.get("/api/tasks").toString()).contains(REMINDER);
        return reminder;
    }

    private String deliver(String service, String to, LocalDate day) {
        return DeliverySample.deliver(fixture, 201, service, to, day);
    }

    private String pay(String delivery) {
        String receipt = context.getBean(CreationFixture.class).upload(fixture.stage);
        Map<String, Object> data = Map.of("day", fixture.today, "amount", 100_000, "evidence", List.of(receipt));
        fixture.submit(200, "/api/charges/" + delivery + "/payments", data);
        return fixture.get("/api/charges/" + delivery).at("/payments/0/id").asString();
    }
}
