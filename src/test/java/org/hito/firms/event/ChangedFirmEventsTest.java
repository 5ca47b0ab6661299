package org.hito.firms.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AuditedCommandsCheck;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.hito.workflow.task.MyTasks.TaskView;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests changing and cancelling a firm event after its invitation, and correcting its records. */
@HitoTest
@ExtendWith(SendsTwice.class)
class ChangedFirmEventsTest extends AuditedCommandsCheck {

    ChangedFirmEventsTest() {
        super("encounter", "guest", "deal", "contact");
    }

    private static final String CALLED_OFF = "{\"data\":{\"grounds\":\"Se cayó el vuelo\"}}";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    ManagementService management;

    @Autowired
    RuntimeService runtime;

    @Autowired
    MovableClock clock;

    @Autowired
    TransactionTemplate transaction;

    private Stage stage;
    private LocalDate today;
    private String maker;

    @BeforeEach
    void firm() {
        stage = fixture.registered();
        today = calendar.today();
        maker = firm("Telares " + UUID.randomUUID());
    }

    @Test
    void reschedulingAsksConfirmedFirmsToAnswerAgain() {
        String path = convened(today.plusDays(20));
        fixture.workOn(
                stage, "answer-invitation", data -> data.put("reached", "YES").put("coming", "YES"));
        assertThat(calls()).isEmpty();

        assertThat(send(422, post(path + "/changes"), change(today.minusDays(1), "Puerta de Oro", "No había salón")))
                .contains("\"field\":\"firstDay\"");
        send(200, post(path + "/changes"), change(today.plusDays(3), "Puerta de Oro", "No había salón"));
        assertThat(JsonPath.<String>read(send(200, get(path), null), "$.place")).isEqualTo("Puerta de Oro");
        String changes = send(200, get(path + "/changes"), null);
        assertThat(JsonPath.<List<String>>read(changes, "$.items[0].answers[*].key"))
                .containsExactly("firstDay", "lastDay", "place");
        assertThat(JsonPath.<String>read(changes, "$.items[0].answers[2].before"))
                .isEqualTo("Plaza Mayor");
        assertThat(JsonPath.<String>read(changes, "$.items[0].grounds")).isEqualTo("No había salón");
        assertThat(send(409, post(path + "/changes"), change(today.plusDays(3), "Puerta de Oro", "Lo mismo otra vez")))
                .contains("No hay cambios");

        assertThat(calls()).singleElement().satisfies(it -> {
            assertThat(it.about()).contains("Telares", "Feria textil");
            assertThat(calendar.dayOf(it.due())).isEqualTo(today.plusDays(2));
        });
        assertThat(task("plan-meetings").due()).isEqualTo(calendar.endOf(today.plusDays(2)));
        fixture.workOn(
                stage,
                "answer-invitation",
                data -> data.put("reached", "YES").put("coming", "NO").without(List.of("who", "wish")));
        assertThat(send(200, get(path + "/guests"), null)).contains("NOT_COMING");
    }

    @Test
    void additionalFirmsCanBeInvitedOnlyOnce() {
        String path = convened(today.plusDays(20));
        String late = firm("Almacenes " + UUID.randomUUID());
        String guests = "{\"data\":{\"firms\":[\"" + late + "\"]}}";
        assertThat(JsonPath.<List<String>>read(send(201, post(path + "/invitations"), guests), "$.items[*].firm.id"))
                .containsExactlyInAnyOrder(maker, late);
        assertThat(calls()).hasSize(2);
        assertThat(send(409, post(path + "/invitations"), guests)).contains("ya en la lista");
    }

    @Test
    void theTeamCanRecordAFirmsAnswerOrRemoveAMistakenInvitation() {
        String path = convened(today.plusDays(20));
        String said = "{\"data\":{\"firm\":\"" + maker + "\",\"said\":\"%s\"%s}}";

        assertThat(send(200, post(path + "/answers"), said.formatted("COMES", ",\"who\":\"Ana Ruiz\"")))
                .contains("COMING", "Ana Ruiz");
        assertThat(calls()).as("nobody has to call any more").isEmpty();
        send(422, post(path + "/answers"), said.formatted("TAKEN_OFF", ""));
        String off = said.formatted("TAKEN_OFF", ",\"grounds\":\"Era otra empresa\"");
        assertThat(JsonPath.<List<Object>>read(send(200, post(path + "/answers"), off), "$.items"))
                .isEmpty();

        assertThat(calls())
                .singleElement()
                .satisfies(call -> assertThat(Answer.of(
                                mvc,
                                200,
                                get("/tasks/" + call.id()).accept("text/html").with(as.visitor(stage.director()))))
                        .contains("quedó anulada")
                        .doesNotContain("name=\"coming\""));
        assertThat(send(409, post(path + "/answers"), off)).contains("No hay empresas con respuesta pendiente");
    }

    @Test
    void cancellingCreatesATaskToInformConfirmedFirms() {
        convened(today.plusDays(20));
        fixture.workOn(
                stage, "answer-invitation", data -> data.put("reached", "YES").put("coming", "YES"));
        fixture.workOn(stage, "plan-meetings");
        fixture.workOn(
                stage, "conclude-encounter", data -> data.put("held", "NO").put("summary", "Se cayó el vuelo"));
        TaskView call = calls().get(0);
        assertThat(Answer.of(
                        mvc, 200, get("/tasks/" + call.id()).accept("text/html").with(as.visitor(stage.director()))))
                .contains("Se cayó el vuelo")
                .doesNotContain("name=\"coming\"");
        fixture.workOn(stage, "answer-invitation");
        assertThat(calls()).isEmpty();
    }

    @Test
    void cancellingBeforeTheFirstDayEndsThePlanningTask() {
        String path = convened(today.plusDays(20));
        fixture.workOn(
                stage, "answer-invitation", data -> data.put("reached", "YES").put("coming", "YES"));
        assertThat(page(path)).contains("/call-off", "Programado");
        send(422, post(path + "/call-off"), "{\"data\":{\"grounds\":\"No\"}}");
        assertThat(JsonPath.<String>read(send(200, post(path + "/call-off"), CALLED_OFF), "$.status"))
                .isEqualTo("CALLED_OFF");
        assertThat(fixture.openSteps(stage)).contains("answer-invitation").doesNotContain("plan-meetings");
        assertThat(page(path)).contains("Se cayó el vuelo").doesNotContain("/call-off");
        send(409, post(path + "/call-off"), CALLED_OFF);
    }

    @Test
    void aStartedEventShowsItsStatusAndCannotBeCancelled() {
        String path = convened(today);
        assertThat(page(path)).contains("En curso", "/call-off");
        send(200, post(path + "/guests"), "{\"marks\":[{\"firm\":\"" + maker + "\"}]}");
        assertThat(send(409, post(path + "/call-off"), CALLED_OFF)).contains("Se registró la asistencia de Telares");
        clock.moveTo(calendar.startOf(today.plusDays(1)));
        assertThat(page(path)).contains("Fecha cumplida").doesNotContain("Programado", "/call-off");
        assertThat(send(409, post(path + "/call-off"), CALLED_OFF)).contains("Este evento empezó el");
    }

    @Test
    void anEventCannotBeCreatedInThePast() {
        String all = "/api/initiatives/" + stage.initiative() + "/encounters";
        assertThat(send(422, post(all), convening(today.minusDays(1))))
                .contains("\"field\":\"firstDay\"", "La fecha ya pasó");
        assertThat(calls()).isEmpty();
    }

    @Test
    void withdrawingTheInitiativeCancelsItsFutureEvents() {
        String path = convened(today.plusDays(20));
        String begun = convened(today);
        send(200, post(begun + "/guests"), "{\"marks\":[{\"firm\":\"" + maker + "\"}]}");
        send(200, post("/api/initiatives/" + stage.initiative() + "/withdraw"), "{\"grounds\":\"Nadie la sostiene\"}");
        String read = send(200, get(path), null);
        assertThat(JsonPath.<String>read(read, "$.status")).isEqualTo("CALLED_OFF");
        assertThat(JsonPath.<String>read(read, "$.summary")).contains("terminó");
        assertThat(calls()).isEmpty();
        assertThat(JsonPath.<String>read(send(200, get(begun), null), "$.status"))
                .as("firms were seen there")
                .isEqualTo("TOOK_PLACE");
    }

    @Test
    void checkInsAndDealsAreRejectedBeforeTheEventStarts() {
        String path = convened(today.plusDays(20));
        String mark = "{\"marks\":[{\"firm\":\"" + maker + "\"}]}";
        assertThat(send(409, post(path + "/guests"), mark)).contains("Este evento empieza el");
        send(200, post(path + "/guests"), "{\"marks\":[]}");
        send(409, post(path + "/deals"), deal("900", today));
    }

    @Test
    void anAttendedEventCannotBeCancelledAndASaleCanBeCorrectedOrRemoved() {
        String path = convened(today);
        assertThat(task("plan-meetings").due()).as("not late when it comes up").isEqualTo(calendar.endOf(today));
        send(200, post(path + "/guests"), "{\"marks\":[{\"firm\":\"" + maker + "\"}]}");
        String sale =
                "/api/records/deal/" + JsonPath.read(send(201, post(path + "/deals"), deal("9000", today)), "$.id");
        assertThat(send(422, post(path + "/deals"), deal("9000", today.minusDays(1))))
                .contains("\"field\":\"day\"");
        fixture.workOn(stage, "plan-meetings");
        String conclusion = "/api/tasks/" + task("conclude-encounter").id() + "/complete";
        assertThat(send(422, post(conclusion), "{\"data\":{\"held\":\"NO\",\"summary\":\"No se hizo\"}}"))
                .contains("Se registró la asistencia de Telares", "Hay ventas de Telares");

        String corrected = "{\"data\":{\"amount\":900},\"grounds\":\"Sobraba un cero\"}";
        send(200, post(sale + "/correct"), corrected);
        assertThat(JsonPath.<List<Integer>>read(results(), "$.items[*].sold.USD"))
                .containsExactly(900);
        send(200, post(sale + "/annul"), "{\"grounds\":\"No hubo tal venta\"}");
        assertThat(JsonPath.<List<Integer>>read(results(), "$.items[*].deals")).containsExactly(0);
        assertThat(Answer.of(mvc, 200, get(sale.replace("/api", "")).with(as.visitor(stage.director()))))
                .contains("Sobraba un cero", "No hubo tal venta", "9.000");
        send(409, post(sale + "/correct"), corrected);
    }

    @Test
    void firmsAreNotAskedForSalesWhileTheInitiativeIsOnHold() {
        String path = convened(today);
        String id = path.substring(path.lastIndexOf('/') + 1);
        send(200, post(path + "/guests"), "{\"marks\":[{\"firm\":\"" + maker + "\"}]}");
        fixture.workOn(stage, "plan-meetings");
        fixture.workOn(stage, "conclude-encounter", data -> data.put("held", "YES"));
        String initiative = "/api/initiatives/" + stage.initiative();
        send(200, post(initiative + "/hold"), "{\"grounds\":\"No hay quien la dirija\"}");
        clock.moveTo(calendar.startOf(today.plusMonths(3).plusDays(1)));
        passDay(id);
        assertThat(fixture.openSteps(stage)).doesNotContain("tell-sales");
        send(200, post(initiative + "/resume"), "{\"grounds\":\"Ya hay quien la dirija\"}");
        passDay(id);
        assertThat(fixture.openSteps(stage)).contains("tell-sales");
    }

    /** Runs the due jobs, as the engine would once the day has come. */
    private void passDay(String encounter) {
        management
                .createJobQuery()
                .processInstanceId(runtime.createProcessInstanceQuery()
                        .processInstanceBusinessKey(encounter, "encounter")
                        .singleResult()
                        .getId())
                .duedateLowerThan(Date.from(clock.instant()))
                .list()
                .forEach(it -> management.executeJob(it.getId()));
    }

    @Test
    void anEventAppearsInTheOrganisersCalendarButNotAnAdvisers() {
        convened(today);
        String days = "/api/calendar?from=" + today + "&to=" + today;
        assertThat(send(200, get(days), null)).contains("\"kind\":\"ENCOUNTER\"", "Feria textil, Plaza Mayor");
        assertThat(Answer.of(mvc, 200, get(days).with(as.person(fixture.adviser(stage)))))
                .doesNotContain("Feria textil");
    }

    private String results() {
        return send(200, get("/api/initiatives/" + stage.initiative() + "/encounters/results?by=FIRM"), null);
    }

    private String convened(LocalDate day) {
        return "/api/encounters/"
                + JsonPath.read(
                        send(201, post("/api/initiatives/" + stage.initiative() + "/encounters"), convening(day)),
                        "$.id");
    }

    private static String convening(LocalDate day) {
        return """
               {"data":{"kind":"FAIR","name":"Feria textil","purpose":"Vender","firstDay":"%s","place":"Plaza Mayor","agenda":"8:00 Registro","guests":"ALL"}}
               """.formatted(day);
    }

    /** Returns a firm event's page as the director sees it. */
    private String page(String path) {
        return Answer.of(
                mvc,
                200,
                get(path.substring("/api".length())).accept("text/html").with(as.visitor(stage.director())));
    }

    private static String change(LocalDate day, String place, String grounds) {
        return """
               {"data":{"name":"Feria textil","purpose":"Vender","firstDay":"%s","place":"%s","agenda":"8:00 Registro","grounds":"%s"}}
               """.formatted(day, place, grounds);
    }

    private String deal(String amount, LocalDate day) {
        return """
               {"data":{"seller":"%s","buyer":"Casa Panamá","what":"Tela","amount":%s,"currency":"USD","day":"%s"}}
               """.formatted(maker, amount, day);
    }

    private List<TaskView> calls() {
        return fixture.open(stage).stream()
                .filter(it -> it.definition().equals("answer-invitation"))
                .toList();
    }

    private TaskView task(String definition) {
        return fixture.open(stage).stream()
                .filter(it -> it.definition().equals(definition))
                .findFirst()
                .orElseThrow();
    }

    private String firm(String name) {
        transaction.executeWithoutResult(status ->
                register.register(stage.initiative(), List.of(OrganisationFacts.named(name, ActorKind.FIRM))));
        return register.resolve(stage.initiative(), name).orElseThrow().toString();
    }

    private String send(int status, MockHttpServletRequestBuilder request, @Nullable String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}
