package org.hito.browser;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.firms.deal.SalesFollowUp;
import org.hito.firms.question.OutcomeQuestionScheduler;
import org.hito.firms.service.ServiceLine;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.TestClock;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Brings a firm into the states in which the team's forms about it open. The firm has no contact, so each question to it
 * becomes a task to call it.
 */
record FirmFormStates(
        CreationFixture fixture,
        Community community,
        MockMvc mvc,
        As as,
        SalesFollowUp sales,
        OutcomeQuestionScheduler outcomes) {

    private static final String TAX_ID = new TaxId("600100001").toString();
    private static final String FIRM = """
            {"data":{"name":"Telares del Sur","taxId":"%s","kind":"FIRM","chainLinks":["MACHINERY"],
            "constituted":true,"municipality":"Medellín"}}
            """;
    private static final String ENROLMENT = """
            {"data":{"taxId":"%s","chainLink":"MACHINERY","why":"Hace telares."}}
            """;
    private static final String SERVICE = """
            {"data":{"initiative":"%s","name":"Diagnóstico de telares","line":"%s","charging":"CHARGED",
            "description":"Dos días","price":1000,"currency":"COP"}}
            """;
    private static final String DELIVERY = """
            {"data":{"service":"%s","firm":"%s","day":"%s","payBy":"%s","notes":"Informe"}}
            """;
    private static final String NEED = """
            {"data":{"firm":"%s","what":"Exportar","source":"VISIT","saidOn":"%s"}}
            """;
    private static final String ANSWER = """
            {"data":{"answer":"SERVICE","service":"%s","words":"Un diagnóstico","askOn":"%s"}}
            """;
    private static final String EVENT = """
            {"data":{"kind":"FAIR","name":"Feria textil","purpose":"Vender","firstDay":"%s","place":"Plaza Mayor",
            "agenda":"8:00 Registro","guests":"ALL"}}
            """;

    /** Leaves the tasks open, and returns the forms that have no task. */
    List<FormLocation> prepare() {
        Stage stage = fixture.registered();
        String firm = create(stage, "/api/actors", FIRM.formatted(TAX_ID));
        enrolTwice(stage);
        String service = create(stage, "/api/services", SERVICE.formatted(stage.initiative(), ServiceLine.values()[0]));
        remindOfACharge(stage, firm, service);
        askForSales(stage, firm);
        FormLocation invitation = leaveAFirmUninvited(stage);
        askForTheOutcome(stage, firm, service);
        return List.of(invitation, writeTheAgreement(stage));
    }

    /** Opens {@code declare-primary-identity}. */
    private void enrolTwice(Stage first) {
        create(first, home(first) + "/enrolments", ENROLMENT.formatted(TAX_ID));
        fixture.workOn(first, "decide-enrolment", data -> data.put("decision", "ENROL"));
        Stage second = fixture.registered();
        create(second, home(second) + "/enrolments", ENROLMENT.formatted(TAX_ID));
    }

    /** Opens {@code tell-payment}. */
    private void remindOfACharge(Stage stage, String firm, String service) {
        LocalDate today = TestClock.today();
        String charge =
                create(stage, "/api/service-deliveries", DELIVERY.formatted(service, firm, today, today.plusDays(30)));
        create(stage, "/api/charges/" + charge + "/reminders", "{}");
    }

    /** Opens {@code tell-sales}. */
    private void askForSales(Stage stage, String firm) {
        String event = create(stage, home(stage) + "/encounters", EVENT.formatted(TestClock.today()));
        send(200, stage, "/api/encounters/" + event + "/guests", "{\"marks\":[{\"firm\":\"" + firm + "\"}]}");
        fixture.as(stage.director(), () -> fixture.inTransaction(() -> sales.askAll(UUID.fromString(event))));
    }

    private FormLocation leaveAFirmUninvited(Stage stage) {
        String event = create(
                stage,
                home(stage) + "/encounters",
                EVENT.formatted(TestClock.today().plusMonths(9)));
        community.addParticipant(stage.initiative(), "Tintes de Oriente", ActorKind.FIRM);
        return new FormLocation(
                stage.director(), "/encounters/" + event + "/invitations", "/api/forms/invite-firms?about=" + event);
    }

    /** Opens {@code record-outcome}. */
    private void askForTheOutcome(Stage stage, String firm, String service) {
        LocalDate today = TestClock.today();
        String need = create(stage, home(stage) + "/needs", NEED.formatted(firm, today));
        send(200, stage, "/api/needs/" + need + "/answer", ANSWER.formatted(service, today));
        outcomes.sendDueQuestions();
    }

    private FormLocation writeTheAgreement(Stage stage) {
        send(
                200,
                stage,
                home(stage) + "/agreement",
                "{\"data\":{\"text\":\"Los miembros acuerdan trabajar juntos.\"}}");
        return new FormLocation(
                stage.director(),
                "/initiatives/" + stage.initiative() + "/agreement/record",
                "/api/forms/sign-agreement?initiative=" + stage.initiative());
    }

    private static String home(Stage stage) {
        return "/api/initiatives/" + stage.initiative();
    }

    /** Returns the id of the new record. */
    private String create(Stage stage, String path, String body) {
        return JsonPath.read(send(201, stage, path, body), "$.id");
    }

    private String send(int status, Stage stage, String path, String body) {
        return Answer.of(mvc, status, post(path).with(as.person(stage.director())), body);
    }
}
