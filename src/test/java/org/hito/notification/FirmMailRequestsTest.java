package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.firms.question.OutcomeQuestionScheduler;
import org.hito.firms.reminder.PaymentReminderScheduler;
import org.hito.firms.service.ServiceLine;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.TestClock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests the questions and payment reminders that an initiative sends to firms. A contact who has consented gets a mail
 * and can answer without signing in; otherwise the team phones the firm.
 */
@MailTest
class FirmMailRequestsTest {

    private static final String HTML = "text/html";

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    RecordCheck records;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    ParticipantRegister register;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    OutcomeQuestionScheduler outcomeQuestionScheduler;

    @Autowired
    PaymentReminderScheduler reminders;

    @Autowired
    MovableClock clock;

    @Autowired
    TransactionTemplate transaction;

    private Stage stage;
    private String needs;

    @BeforeEach
    void begin() {
        stage = creation.registered();
        needs = "/api/initiatives/" + stage.initiative() + "/needs";
        sender.gone.clear();
    }

    @Test
    void firmReportsANeedThroughAMailedLink() {
        String firm = firm();
        contact(firm, "NEWS", "noticias@ejemplo.org");
        contact(firm, "SERVICES", "gerencia@ejemplo.org");

        send(201, post(needs + "/questions"), asked(firm));
        send(409, post(needs + "/questions"), asked(firm));
        String link = link("gerencia@ejemplo.org");
        String shown = Answer.of(mvc, 200, get(link).accept(HTML));
        assertThat(shown).contains("¿Qué necesita, o qué frena a la empresa?").doesNotContain(">Empresa<");
        assertThat(items(needs)).isEmpty();

        assertThat(Answer.of(mvc, 422, post(link).param("what", "").accept(HTML)))
                .contains("form-errors");
        Answer.of(mvc, 302, post(link).param("what", "Vender en Panamá").accept(HTML));
        assertThat(Answer.of(mvc, 200, get(link + "?told=true").accept(HTML)))
                .contains("Gracias", "Reportar otra necesidad");
        assertThat(JsonPath.<List<String>>read(send(200, get(needs), null), "$.items[*].source"))
                .containsExactly("FIRM");
        assertThat(items(needs + "/questions")).isEmpty();

        Answer.of(mvc, 200, post(link + "/stop").accept(HTML));
        Answer.of(mvc, 404, get(link).accept(HTML));
        assertThat(send(200, get("/api/actors/" + firm + "/contacts"), null)).doesNotContain("gerencia@ejemplo.org");
    }

    @Test
    void consentWithdrawalLinkDoesNotExpire() {
        String firm = firm();
        contact(firm, "SERVICES", "taller@ejemplo.org");
        send(201, post(needs + "/questions"), asked(firm));
        String consent = address("taller@ejemplo.org", "/consents/");
        clock.advance(Duration.ofDays(400));

        assertThat(Answer.of(mvc, 200, get(consent).accept(HTML)))
                .contains("15 ene 2026", "Servicios para su empresa", "Dejar de recibir correos");
        Answer.of(mvc, 302, post(consent + "/stop").accept(HTML));

        assertThat(Answer.of(mvc, 200, get(consent).accept(HTML)))
                .contains("Ya no le escribimos")
                .doesNotContain("Dejar de recibir correos");
        assertThat(send(200, get("/api/actors/" + firm + "/contacts"), null)).doesNotContain("taller@ejemplo.org");
        Answer.of(mvc, 404, get("/consents/otra").accept(HTML));
    }

    @Test
    void linkOfAWithdrawnQuestionReturnsNotFound() {
        String firm = firm();
        contact(firm, "SERVICES", "compras@ejemplo.org");
        String question = JsonPath.read(send(201, post(needs + "/questions"), asked(firm)), "$.id");
        String link = link("compras@ejemplo.org");

        send(204, delete(needs + "/questions/" + question), null);

        Answer.of(mvc, 404, get(link).accept(HTML));
        send(409, delete(needs + "/questions/" + question), null);
    }

    @Test
    void linkAcceptsNoAnswerAfterTheInitiativeIsWithdrawn() {
        String firm = firm();
        contact(firm, "SERVICES", "ventas@ejemplo.org");
        send(201, post(needs + "/questions"), asked(firm));
        String link = link("ventas@ejemplo.org");

        send(200, post("/api/initiatives/" + stage.initiative() + "/withdraw"), "{\"grounds\":\"Nadie la sostiene\"}");

        assertThat(Answer.of(mvc, 200, get(link).accept(HTML)))
                .contains("terminó", "cámara de comercio")
                .doesNotContain("name=\"what\"");
        Answer.of(mvc, 302, post(link).param("what", "Vender en Panamá").accept(HTML));
        assertThat(items(needs)).isEmpty();
    }

    @Test
    void outcomeOfANeedIsRequestedOnceByMailAndCanBeReportedOnce() {
        String firm = firm();
        contact(firm, "SERVICES", "planta@ejemplo.org");
        String need = answered(firm);
        String answer = link("planta@ejemplo.org");
        assertThat(Answer.of(mvc, 200, get(answer).accept(HTML)))
                .contains("Exportar", "Un curso en marzo", "¿Qué necesita, o qué frena a la empresa?");
        Answer.of(mvc, 302, post(answer).param("what", "Otro curso").accept(HTML));
        assertThat(items(needs)).hasSize(2);
        assertThat(items(needs + "/questions")).isEmpty();
        sender.gone.clear();
        outcomeQuestionScheduler.sendDueQuestions();
        mailJob.run();
        assertThat(letters()).isEmpty();

        clock.advance(Duration.ofDays(100));
        outcomeQuestionScheduler.sendDueQuestions();
        outcomeQuestionScheduler.sendDueQuestions();
        String link = link("planta@ejemplo.org");
        assertThat(letters()).hasSize(1);
        assertThat(Answer.of(mvc, 200, get(link).accept(HTML)))
                .contains("Exportar", "Un curso en marzo", "¿Cuánto ganó o ahorró la empresa con esto?");
        assertThat(send(200, get(need), null)).contains("\"outcome\":null");

        Answer.of(mvc, 422, post(link).param("gained", "mucho").accept(HTML));
        var told = post(link).param("gained", "1.500.000").param("content", "DISCONTENT");
        Answer.of(mvc, 302, told.accept(HTML));

        String known = send(200, get(need), null);
        assertThat(JsonPath.<Integer>read(known, "$.answer.outcome.gained")).isEqualTo(1_500_000);
        Answer.of(
                mvc,
                409,
                post(link).param("gained", "0").param("content", "CONTENT").accept(HTML));
        assertThat(Answer.of(mvc, 200, get(link).accept(HTML)))
                .contains("Gracias")
                .doesNotContain("name=\"gained\"");
        send(409, post(need + "/outcome"), "{\"data\":{\"gained\":1,\"content\":\"CONTENT\"}}");
    }

    @Test
    void teamGetsACallTaskWhenNoContactConsentedToMail() {
        String firm = firm();
        contact(firm, "NEWS", "otra@ejemplo.org");
        String need = answered(firm);
        clock.advance(Duration.ofDays(100));

        outcomeQuestionScheduler.sendDueQuestions();
        send(201, post(needs + "/questions"), asked(firm));
        mailJob.run();
        assertThat(letters()).isEmpty();
        assertThat(creation.openSteps(stage)).contains("record-need", "record-outcome");

        creation.workOn(stage, "record-need");
        assertThat(items(needs)).hasSize(2);
        send(200, post(need + "/outcome"), "{\"data\":{\"gained\":0,\"content\":\"CONTENT\"}}");
        assertThat(creation.openSteps(stage)).doesNotContain("record-need", "record-outcome");
    }

    @Test
    void firmIsRemindedOfAChargeAndPromisesAPaymentDate() {
        String firm = firm();
        String charge = owed(firm);
        String path = "/api/charges/" + charge;
        send(201, post(path + "/reminders"), null);
        assertThat(creation.openSteps(stage)).contains("tell-payment");
        send(409, post(path + "/reminders"), null);
        creation.workOn(stage, "tell-payment");
        assertThat(JsonPath.<List<String>>read(send(200, get(path), null), "$.changes[*].kind"))
                .containsExactly("PROMISED");

        contact(firm, "SERVICES", "pagos@ejemplo.org");
        send(201, post(path + "/reminders"), null);
        String link = link("pagos@ejemplo.org");
        assertThat(Answer.of(mvc, 200, get(link).accept(HTML))).contains("Diagnóstico", "1.000 COP");
        Answer.of(mvc, 422, post(link).param("payOn", "").accept(HTML));
        Answer.of(
                mvc,
                302,
                post(link)
                        .param("payOn", "2026-09-01")
                        .param("words", "En dos partes")
                        .accept(HTML));
        assertThat(records.on(path.replace("/api", ""))).isEmpty();
        assertThat(JsonPath.<String>read(send(200, get(path), null), "$.changes[0].promisedFor"))
                .isEqualTo("2026-09-01");

        send(201, post(path + "/reminders"), null);
        send(200, post(path + "/write-off"), "{\"data\":{\"grounds\":\"La empresa cerró\"}}");
        assertThat(items(needs + "/questions")).isEmpty();
        send(409, post(path + "/reminders"), null);
    }

    @Test
    void correctingAChargeToWhatWasPaidCancelsItsReminder() {
        String path = "/api/charges/" + owed(firm());
        String payment = "{\"data\":{\"day\":\"2026-01-20\",\"amount\":400,\"evidence\":[\"%s\"]}}";
        send(200, post(path + "/payments"), payment.formatted(creation.upload(stage)));
        send(201, post(path + "/reminders"), null);
        assertThat(creation.openSteps(stage)).contains("tell-payment");

        String correction = "{\"data\":{\"amount\":400,\"payBy\":\"2026-02-11\",\"grounds\":\"Se cobró de más\"}}";
        send(200, post(path + "/correction"), correction);

        assertThat(creation.openSteps(stage)).doesNotContain("tell-payment");
    }

    @Test
    void paymentRemindersAreSentAutomaticallyBeforeAndAfterTheDueDate() {
        String firm = firm();
        contact(firm, "SERVICES", "caja@ejemplo.org");
        LocalDate today = LocalDate.ofInstant(clock.instant(), TestClock.ZONE);
        String charge = owed(firm, today.minusDays(1), today.plusDays(30));
        String called = owed(firm(), today.minusDays(1), today.plusDays(30));
        reminders.remind();
        assertThat(reminded(charge)).isEmpty();

        clock.advance(Duration.ofDays(26));
        reminders.remind();
        reminders.remind();
        link("caja@ejemplo.org");
        assertThat(letters()).singleElement().extracting(Mail::plain).asString().contains("El plazo de pago vence el");
        assertThat(reminded(charge)).containsExactly("MAIL");
        assertThat(reminded(called)).containsExactly("CALL");
        assertThat(Answer.of(mvc, 200, get("/charges/" + charge).with(as.visitor(stage.director()))))
                .contains("Recordatorios", "Se preparó un correo");

        clock.advance(Duration.ofDays(20));
        send(200, post("/api/initiatives/" + stage.initiative() + "/hold"), "{\"grounds\":\"Cambio de gobierno\"}");
        reminders.remind();
        assertThat(reminded(charge)).containsExactly("MAIL");
        send(200, post("/api/initiatives/" + stage.initiative() + "/resume"), "{\"grounds\":\"Sigue\"}");
        sender.gone.clear();
        reminders.remind();
        clock.advance(Duration.ofDays(20));
        reminders.remind();
        link("caja@ejemplo.org");
        assertThat(letters()).singleElement().extracting(Mail::plain).asString().contains("El plazo de pago venció el");
        assertThat(reminded(charge)).containsExactly("MAIL", "MAIL");
        assertThat(reminded(called)).as("somebody has the task to call").containsExactly("CALL");
    }

    @Test
    void aNewAnswerWithdrawsTheQuestionAboutTheOldOne() {
        String firm = firm();
        contact(firm, "SERVICES", "taller@ejemplo.org");
        List<String> both = List.of(answered(firm), answered(firm()));
        link("taller@ejemplo.org");
        sender.gone.clear();
        clock.advance(Duration.ofDays(100));
        outcomeQuestionScheduler.sendDueQuestions();
        String link = link("taller@ejemplo.org");
        sender.gone.clear();
        assertThat(creation.openSteps(stage)).contains("record-outcome");

        both.forEach(
                it -> send(200, post(it + "/answer"), "{\"data\":{\"answer\":\"NOTHING\",\"words\":\"Se canceló\"}}"));

        Answer.of(mvc, 404, get(link).accept(HTML));
        assertThat(Answer.of(mvc, 200, get(link("taller@ejemplo.org")).accept(HTML)))
                .contains("Se canceló");
        assertThat(items(needs + "/questions")).isEmpty();
        assertThat(creation.openSteps(stage)).doesNotContain("record-outcome");
        assertThat(records.findAll()).isEmpty();
    }

    /** Hito 0.4.0 left the call open when the need got a new answer. */
    @Test
    void aCallAboutAReplacedAnswerCanBeCompleted() {
        String need = answered(firm());
        UUID id = UUID.fromString(need.substring(need.lastIndexOf('/') + 1));
        clock.advance(Duration.ofDays(100));
        outcomeQuestionScheduler.sendDueQuestions();
        jdbc.sql("""
                        INSERT INTO business_answer (id, need, kind, words, person, at)
                        SELECT gen_random_uuid(), need, 'NOTHING', 'Se canceló', person, at + interval '1 day'
                        FROM business_answer WHERE need = ?
                        """).param(id).update();

        creation.workOn(stage, "record-outcome");

        assertThat(creation.openSteps(stage)).doesNotContain("record-outcome");
        assertThat(send(200, get(need), null)).contains("Se canceló", "\"outcome\":null");
        // Other tests compare the tables with the audit log.
        jdbc.sql("DELETE FROM business_answer WHERE need = ? AND kind = 'NOTHING'")
                .param(id)
                .update();
    }

    @Test
    void annullingANeedCancelsItsQuestions() {
        String firm = firm();
        contact(firm, "SERVICES", "bodega@ejemplo.org");
        List<String> both = List.of(answered(firm), answered(firm()));
        String link = link("bodega@ejemplo.org");
        sender.gone.clear();
        clock.advance(Duration.ofDays(100));
        outcomeQuestionScheduler.sendDueQuestions();
        assertThat(creation.openSteps(stage)).contains("record-outcome");

        both.forEach(it ->
                send(200, post(it.replace("/needs/", "/records/need/") + "/annul"), "{\"grounds\":\"Repetida\"}"));
        mailJob.run();

        assertThat(letters()).isEmpty();
        Answer.of(mvc, 404, get(link).accept(HTML));
        assertThat(items(needs + "/questions")).isEmpty();
        assertThat(creation.openSteps(stage)).doesNotContain("record-outcome");
        assertThat(records.findAll()).isEmpty();
    }

    @Test
    void firmsThatWereInvitedByMailAreNotifiedBeforeAnEventIsAnnulled() {
        contact(firm(), "PARTICIPATION", "feria@ejemplo.org");
        String event = JsonPath.read(
                send(201, post("/api/initiatives/" + stage.initiative() + "/encounters"), """
                        {"data":{"kind":"FAIR","name":"Feria","purpose":"Vender","firstDay":"%s","place":"Plaza",
                        "agenda":"Citas","guests":"ALL"}}
                        """.formatted(
                        LocalDate.ofInstant(clock.instant(), TestClock.ZONE).plusDays(9))),
                "$.id");
        String annul = "/api/records/event/" + event + "/annul";

        send(409, post(annul), "{\"grounds\":\"Repetido\"}");
        send(200, post("/api/encounters/" + event + "/call-off"), "{\"data\":{\"grounds\":\"Se convocó dos veces\"}}");
        mailJob.run();
        send(200, post(annul), "{\"grounds\":\"Repetido\"}");

        assertThat(records.findAll()).isEmpty();
    }

    private List<String> reminded(String charge) {
        return JsonPath.read(send(200, get("/api/charges/" + charge), null), "$.reminders[*].by");
    }

    private String owed(String firm) {
        return owed(firm, LocalDate.of(2026, 1, 12), LocalDate.of(2026, 2, 11));
    }

    /** Charges the firm for a service and returns the delivery's id. */
    private String owed(String firm, LocalDate day, LocalDate payBy) {
        String service = JsonPath.read(
                send(201, post("/api/services"), """
                        {"data":{"initiative":"%s","name":"Diagnóstico %s","line":"%s","charging":"CHARGED","description":"Dos días",
                        "price":1000,"currency":"COP"}}
                        """.formatted(
                                stage.initiative(), UUID.randomUUID(), ServiceLine.values()[0])),
                "$.id");
        return JsonPath.read(
                send(201, post("/api/service-deliveries"), """
                        {"data":{"service":"%s","firm":"%s","day":"%s","payBy":"%s","notes":"Informe"}}
                        """.formatted(service, firm, day, payBy)), "$.id");
    }

    /** Creates an answered need, about which the firm is asked in three months. Returns its path. */
    private String answered(String firm) {
        String service = JsonPath.read(
                send(201, post("/api/services"), """
                        {"data":{"initiative":"%s","name":"Curso %s","line":"%s","charging":"FREE","description":"Tres días"}}
                        """.formatted(
                                stage.initiative(), UUID.randomUUID(), ServiceLine.values()[0])),
                "$.id");
        String need = "/api/needs/" + JsonPath.read(send(201, post(needs), """
                                {"data":{"firm":"%s","what":"Exportar","source":"VISIT","saidOn":"2026-01-10"}}
                                """.formatted(firm)), "$.id");
        String form = send(200, get("/api/forms/answer-need?about=" + need.substring(need.lastIndexOf('/') + 1)), null);
        send(200, post(need + "/answer"), """
                {"data":{"answer":"SERVICE","service":"%s","words":"Un curso en marzo","askOn":"%s"}}
                """.formatted(service, JsonPath.<String>read(form, "$.data.askOn")));
        return need;
    }

    /** Returns the mails sent to people without an account. */
    private List<Mail> letters() {
        return sender.gone.stream()
                .map(RecordingMailSender.Gone::mail)
                .filter(it -> it.contact() != null)
                .toList();
    }

    /** Returns the link in the mail sent to this contact. */
    private String link(String address) {
        return address(address, "/firms/");
    }

    private String address(String address, String path) {
        mailJob.run();
        String plain = sender.gone.stream()
                .filter(it -> it.reader().email().equals(address))
                .findFirst()
                .orElseThrow()
                .mail()
                .plain();
        return plain.substring(plain.indexOf(path)).lines().findFirst().orElseThrow();
    }

    private String firm() {
        String name = "Telares " + UUID.randomUUID();
        transaction.executeWithoutResult(status ->
                register.register(stage.initiative(), List.of(OrganisationFacts.named(name, ActorKind.FIRM))));
        return register.resolve(stage.initiative(), name).orElseThrow().toString();
    }

    private void contact(String firm, String purpose, String mail) {
        send(201, post("/api/actors/" + firm + "/contacts"), """
                {"data":{"name":"Ana Luz","mail":"%s","purpose":"%s","obtained":"IN_WRITING","consentedOn":"2026-01-15","consented":true}}
                """.formatted(mail, purpose));
    }

    private static String asked(String firm) {
        return "{\"firm\":\"" + firm + "\"}";
    }

    private List<Object> items(String path) {
        return JsonPath.read(send(200, get(path), null), "$.items");
    }

    private String send(int status, MockHttpServletRequestBuilder request, @Nullable String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}
