package org.hito.firms.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.creation.phase.CreationScene;
import org.hito.finance.MoneyScene;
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

    private MoneyScene scene;
    private String firm;

    @BeforeEach
    void addFirm() {
        scene = new MoneyScene(context);
        firm = scene.firm("Telares");
    }

    @AfterEach
    void raisesNoAlarm() {
        assertThat(scene.differences()).isEmpty();
    }

    @Test
    void theFreeServiceRuleAppliesToCorrectedValuesAndForgetsAnAnnulledDelivery() {
        String service = ServiceSample.register(scene, "Curso", "FREE");
        String other = scene.firm("Hilos");
        String first = deliver(service, firm, scene.today);
        String second = deliver(service, other, scene.today);
        String old = deliver(service, firm, scene.today.minusMonths(30));

        assertThat(scene.correct(409, DELIVERY, second, "firm", firm).toString())
                .contains("service-already-given");
        scene.correct(409, DELIVERY, old, "day", scene.today.minusMonths(3));
        scene.correct(200, DELIVERY, first, "day", scene.today.minusDays(1));
        scene.annul(200, DELIVERY, first);
        scene.correct(200, DELIVERY, second, "firm", firm);

        deliver(service, other, scene.today);
    }

    @Test
    void aFreeDeliveryCannotMoveToAFirmThatIsNotAdmitted() {
        String delivery = deliver(ServiceSample.register(scene, "Curso", "FREE"), firm, scene.today);

        scene.correct(
                409,
                DELIVERY,
                delivery,
                "firm",
                scene.organisation("FIRM").path("id").asString());
    }

    @Test
    void paymentsAreAnnulledFirst() {
        String delivery = deliver(ServiceSample.register(scene, "Curso", "CHARGED"), firm, scene.today);
        String payment = pay(delivery);

        assertThat(scene.annul(409, DELIVERY, delivery).at("/records/0/id").asString())
                .isEqualTo(payment);
        scene.correct(409, DELIVERY, delivery, "firm", scene.firm("Hilos"));
        scene.correct(200, DELIVERY, delivery, "notes", "Dos visitas");
        assertThat(scene.page("/charges/" + delivery)).contains("/records/delivery/" + delivery);

        scene.annul(200, Payment.TYPE, payment);
        scene.correct(200, DELIVERY, delivery, "day", scene.today.minusDays(1));
        assertThat(scene.differences()).isEmpty();
        scene.annul(200, DELIVERY, delivery);
        assertThat(scene.page("/initiatives/" + scene.stage.initiative() + "/annulled"))
                .contains("Curso");
        scene.page("/initiatives/" + scene.stage.initiative() + "/history");
    }

    @Test
    void aDeliveryKeepsItsPriceAndPreventsTheAnnulmentOfItsService() {
        String service = ServiceSample.register(scene, "Curso", "CHARGED");
        String delivery = deliver(service, firm, scene.today);

        scene.correct(200, "service", service, "price", 700_000);

        assertThat(scene.get("/api/charges/" + delivery).path("amount").asInt()).isEqualTo(500_000);
        assertThat(scene.annul(409, "service", service).at("/records/0/id").asString())
                .isEqualTo(delivery);
    }

    @Test
    void onlyTheDirectorAnnulsAChargeOfAClosedYear() {
        LocalDate lastYear = scene.today.minusYears(1);
        String delivery = deliver(ServiceSample.register(scene, "Curso", "CHARGED"), firm, lastYear);
        scene.post(201, scene.path() + "/closed-years", Map.of("year", lastYear.getYear()));

        String annul = "POST /api/records/delivery/" + delivery + "/annul";
        scene.api.call(409, scene.member("PROFESSIONAL"), annul, Map.of("grounds", MoneyScene.GROUNDS));
        scene.annul(200, DELIVERY, delivery);
    }

    @Test
    void aReminderEndsWhenItsDeliveryMovesToAnotherFirmOrIsAnnulled() {
        String delivery = deliver(ServiceSample.register(scene, "Curso", "CHARGED"), firm, scene.today);
        remind(delivery);

        scene.correct(200, DELIVERY, delivery, "firm", scene.firm("Hilos"));
        assertThat(scene.get("/api/tasks").toString()).doesNotContain(REMINDER);

        remind(delivery);
        scene.annul(200, DELIVERY, delivery);
        assertThat(scene.get("/api/tasks").toString()).doesNotContain(REMINDER);
    }

    @Test
    void aReminderThatHasLostItsDeliveryCanBeWithdrawnOnAPage() {
        String reminder = remind(deliver(ServiceSample.register(scene, "Curso", "CHARGED"), firm, scene.today));
        context.getBean(JdbcClient.class)
                .sql("UPDATE business_question SET subject = gen_random_uuid() WHERE id = ?::uuid")
                .param(reminder)
                .update();
        assertThat(scene.page("/initiatives/" + scene.stage.initiative() + "/needs"))
                .contains(reminder);

        scene.api.call(204, scene.stage.director(), "DELETE " + scene.path() + "/needs/questions/" + reminder, null);

        assertThat(scene.get("/api/tasks").toString()).doesNotContain(REMINDER);
    }

    private String remind(String delivery) {
        String reminder = scene.post(201, "/api/charges/" + delivery + "/reminders", Map.of())
                .path("id")
                .asString();
        assertThat(scene.get("/api/tasks").toString()).contains(REMINDER);
        return reminder;
    }

    private String deliver(String service, String to, LocalDate day) {
        return DeliverySample.deliver(scene, 201, service, to, day);
    }

    private String pay(String delivery) {
        String receipt = context.getBean(CreationScene.class).upload(scene.stage);
        Map<String, Object> data = Map.of("day", scene.today, "amount", 100_000, "evidence", List.of(receipt));
        scene.submit(200, "/api/charges/" + delivery + "/payments", data);
        return scene.get("/api/charges/" + delivery).at("/payments/0/id").asString();
    }
}
