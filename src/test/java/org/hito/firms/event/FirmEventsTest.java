package org.hito.firms.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AuditedCommandsCheck;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.hito.workflow.engine.Models;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests firm events through the REST API: invitation, planning, check-in and outcomes. */
@HitoTest
@ExtendWith(SendsTwice.class)
class FirmEventsTest extends AuditedCommandsCheck {

    FirmEventsTest() {
        super("encounter", "guest", "deal", "contact");
    }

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
    TransactionTemplate transaction;

    private Stage stage;
    private String maker;
    private String shop;
    private String path;

    @BeforeEach
    void convene() {
        stage = fixture.registered();
        maker = firm("Telares " + UUID.randomUUID(), ChainLink.FINAL_GOODS);
        shop = firm("Almacenes " + UUID.randomUUID(), ChainLink.DISTRIBUTION);
        path = "/api/encounters/"
                + JsonPath.read(send(201, post(all()), fair("\"firstDay\":\"" + calendar.today() + "\"")), "$.id");
    }

    @Test
    void sellerBuyerMeetingsAreProposedAndTheTeamCanChangeThem() {
        assertThat(fixture.openSteps(stage)).contains("plan-meetings", "answer-invitation");
        String form = send(200, get("/api/forms/plan-meetings?about=" + id()), null);
        assertThat(JsonPath.<List<String>>read(form, "$.data.meetings[*].one")).containsExactly(maker);
        assertThat(JsonPath.<List<String>>read(form, "$.data.meetings[*].why"))
                .singleElement()
                .asString()
                .contains("puede venderle");

        assertThat(send(422, post(path + "/meetings"), meeting(maker, maker))).contains("meetings[0].other");
        String planned = send(200, post(path + "/meetings"), meeting(shop, maker));

        assertThat(JsonPath.<List<String>>read(planned, "$.items[*].one.id")).containsExactly(shop);
        assertThat(JsonPath.<List<Integer>>read(planned, "$.items[*].turn")).containsExactly(1);
    }

    @Test
    void withoutAMailServerThePagesSayThatNoMailWasSent() {
        String task = fixture.open(stage).stream()
                .filter(it -> it.definition().equals("plan-meetings"))
                .findFirst()
                .orElseThrow()
                .id();

        for (String page : List.of("/tasks/" + task, "/encounters/" + id())) {
            assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(stage.director()))))
                    .contains("Correos enviados: 0. Correos sin enviar: 0. Tareas de llamada: 2.")
                    .doesNotContain("se enviaron");
        }
    }

    @Test
    void theModelOfARunningEventNoLongerClaimsThatInvitationsWereSent(
            @Autowired RepositoryService repository, @Autowired Models models) {
        var released = Bpmn.createExecutableProcess("released-encounter")
                .camundaHistoryTimeToLive(1)
                .startEvent()
                .userTask("Plan")
                .documentation("Las invitaciones ya se enviaron. Revise y ajuste las reuniones sugeridas.")
                .done();
        var deployment = repository
                .createDeployment()
                .addModelInstance("released.bpmn", released)
                .deployWithResult();
        try {
            String definition =
                    deployment.getDeployedProcessDefinitions().getFirst().getId();
            assertThat(models.documentation(definition, "Plan", Locale.of("es")))
                    .isEqualTo("Revise y ajuste las reuniones sugeridas.");
        } finally {
            repository.deleteDeployment(deployment.getId());
        }
    }

    @Test
    void checkInsFromTwoDevicesKeepTheLatestAndCreateNoDuplicates() {
        String late = "{\"firm\":\"" + maker + "\",\"came\":true,\"ago\":600}";
        String name = "Sin aviso " + UUID.randomUUID();
        String guest = "{\"name\":\"" + name + "\",\"ago\":30}";
        mark(200, "{\"firm\":\"" + maker + "\",\"came\":false,\"ago\":60}");

        mark(200, late);
        mark(200, late + "," + guest);
        String seen = mark(200, guest);

        assertThat(JsonPath.<List<Boolean>>read(seen, "$.items[?(@.firm.id == '" + maker + "')].came"))
                .as("what was seen last counts, whenever it arrives")
                .containsExactly(false);
        assertThat(JsonPath.<List<Boolean>>read(seen, "$.items[?(@.firm.name == '" + name + "')].unannounced"))
                .containsExactly(true);
        assertThat(mark(422, "{\"name\":\" \"}")).contains("marks[0].name");
        mark(404, "{\"firm\":\"" + UUID.randomUUID() + "\"}");
    }

    @Test
    void salesAreTotalledByYearEventAndFirmPerCurrency() {
        String today = calendar.today().toString();
        send(
                201,
                post(path + "/contacts"),
                "{\"data\":{\"firm\":\"%s\",\"other\":\"Casa Panamá\",\"agreed\":\"Mandar muestras\"}}"
                        .formatted(maker));
        String itself = register.of(stage.initiative()).stream()
                .filter(it -> it.organisation().toString().equals(maker))
                .findFirst()
                .orElseThrow()
                .actor()
                .name();
        assertThat(send(422, post(path + "/deals"), deal("1", "COP", today).replace("Casa Panamá", itself)))
                .contains("\"field\":\"buyer\"", "Las dos partes son la misma empresa");
        send(201, post(path + "/deals"), deal("2500000", "COP", today));
        send(201, post(path + "/deals"), deal("900", "USD", today));
        assertThat(send(422, post(path + "/deals"), deal("0", "USD", "2199-01-01")))
                .contains("\"field\":\"amount\"", "\"field\":\"day\"");

        for (String by : List.of("YEAR", "ENCOUNTER", "FIRM")) {
            String rows = send(200, get(all() + "/results?by=" + by), null);
            assertThat(JsonPath.<List<Integer>>read(rows, "$.items[*].sold.COP"))
                    .containsExactly(2_500_000);
            assertThat(JsonPath.<List<Integer>>read(rows, "$.items[*].sold.USD"))
                    .containsExactly(900);
        }
        assertThat(Answer.of(
                        mvc, 200, get("/actors/" + maker).accept("text/html").with(as.visitor(stage.director()))))
                .contains("Casa Panamá", "900 USD");
    }

    @Test
    void anEventIsVisibleOnlyToTheTeamAndCanAnswerANeed() {
        Answer.of(mvc, 404, get(path).with(as.person(fixture.registered().director())));
        Answer.of(mvc, 404, get(path).with(as.person(fixture.adviser(stage))));
        assertThat(send(422, post(all()), fair("\"firstDay\":\"2199-03-02\",\"lastDay\":\"2199-03-01\"")))
                .contains("\"field\":\"lastDay\"");

        String need = "/api/needs/"
                + JsonPath.read(send(201, post(all().replace("encounters", "needs")), """
                                {"data":{"firm":"%s","what":"Vender afuera","area":"MARKETS","source":"VISIT","saidOn":"2026-01-10"}}
                                """.formatted(maker)), "$.id");
        String answered = send(200, post(need + "/answer"), """
                {"data":{"answer":"ENCOUNTER","encounter":"%s","words":"Allá están los compradores","askOn":"2199-06-01"}}
                """.formatted(id()));
        assertThat(JsonPath.<String>read(answered, "$.answer.name")).isEqualTo("Feria textil");

        fixture.workOn(stage, "plan-meetings");
        fixture.workOn(stage, "conclude-encounter", data -> data.put("held", "NO"));
        assertThat(JsonPath.<String>read(send(200, get(path), null), "$.status"))
                .isEqualTo("CALLED_OFF");
        assertThat(fixture.openSteps(stage)).doesNotContain("answer-invitation");
        send(409, post(path + "/meetings"), meeting(shop, maker));
    }

    private String all() {
        return "/api/initiatives/" + stage.initiative() + "/encounters";
    }

    private String id() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static String fair(String days) {
        return """
               {"data":{"kind":"FAIR","name":"Feria textil","purpose":"Vender",%s,"place":"Plaza Mayor","agenda":"8:00 Registro","guests":"ALL"}}
               """.formatted(days);
    }

    private static String meeting(String one, String other) {
        return "{\"data\":{\"meetings\":[{\"one\":\"%s\",\"other\":\"%s\",\"why\":\"Se buscan\"}]}}"
                .formatted(one, other);
    }

    private String deal(String amount, String currency, String day) {
        return """
               {"data":{"seller":"%s","buyer":"Casa Panamá","what":"Tela","amount":%s,"currency":"%s","day":"%s"}}
               """.formatted(maker, amount, currency, day);
    }

    private String mark(int status, String marks) {
        return send(status, post(path + "/guests"), "{\"marks\":[" + marks + "]}");
    }

    private String firm(String name, ChainLink link) {
        transaction.executeWithoutResult(status -> register.register(
                stage.initiative(),
                List.of(new OrganisationFacts(name, ActorKind.FIRM, link, null, null, null, null, null, null))));
        return register.resolve(stage.initiative(), name).orElseThrow().toString();
    }

    private String send(int status, MockHttpServletRequestBuilder request, @Nullable String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}
