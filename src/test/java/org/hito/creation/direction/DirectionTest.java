package org.hito.creation.direction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.round.Round;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.People;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.HandleTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.json.JsonMapper;

/** Tests replacing a director who leaves or is ill, and handing over their open work. */
@HitoTest
class DirectionTest {

    private static final String GROUNDS = "Una licencia de varias semanas";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    MyTasks tasks;

    @Autowired
    HandleTask handle;

    @Autowired
    People people;

    @Autowired
    Bodies bodies;

    @Autowired
    EndActingDirector endActingDirector;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck records;

    private Stage stage;
    private UUID other;
    private LocalDate until;

    @BeforeEach
    void begin() {
        stage = creation.registered();
        other = creation.person("reemplazo", "PROFESSIONAL");
        until = calendar.today().plusDays(7);
    }

    @AfterEach
    void theHistoryTellsWhoWorksThere() {
        assertThat(records.in(Set.of(AuditStream.initiative(stage.initiative())), Set.of("initiative", "milestone")))
                .isEmpty();
    }

    @Test
    void anActingDirectorHasTheDirectorsTasksThroughTheLastDay() throws Exception {
        List<String> waiting = waiting(stage.director());
        creation.as(stage.director(), () -> {
            handle.claim(taskOf(stage.director()));
            return true;
        });

        assertThat(name(creation.chair(stage), "STAND_IN", other, until).getStatus())
                .isEqualTo(200);

        assertThat(waiting(other)).isEqualTo(waiting);
        assertThat(waiting(stage.director()))
                .as("nothing waits for whoever is away")
                .isEmpty();
        creation.work(new Stage(other, stage.initiative(), stage.client()));
        assertThat(waiting(other)).isNotEmpty();
        String led = "Dirige " + named(other) + ", en reemplazo de " + named(stage.director()) + ", hasta el ";
        assertThat(page(stage.director(), "")).contains(led);
        assertThat(seen(stage.director(), "/initiatives")).contains(led);
        assertThat(seen(stage.director(), "/")).contains(led);
        assertThat(refused(hold(stage.director()), 403)).contains("Esta acción corresponde a " + named(other));
        assertThat(refused(hold(creation.member(stage, "PROFESSIONAL")), 403))
                .contains("la dirección de la iniciativa");
        assertThat(page(stage.director(), "/history")).contains(named(other) + ", por " + named(stage.director()));
        assertThat(page(stage.director(), "/direction"))
                .contains("Reemplaza a la dirección hasta el", "Terminar el reemplazo");
        List<String> left = waiting(other);

        clock.advance(Duration.ofDays(7));
        endActingDirector.endExpired();
        assertThat(waiting(other)).isEqualTo(left);
        clock.advance(Duration.ofDays(1));
        endActingDirector.endExpired();

        assertThat(waiting(other)).isEmpty();
        assertThat(waiting(stage.director())).isEqualTo(left);
        assertThat(get(other, "").getStatus()).isEqualTo(404);
        assertThat(page(stage.director(), "")).doesNotContain(", por " + named(stage.director()) + ", hasta");
    }

    @Test
    void aSuccessorGetsAllTasksAndTheFormerDirectorLosesAccess() throws Exception {
        List<String> waiting = waiting(stage.director());

        assertThat(name(stage.director(), "SUCCESSOR", other, null).getStatus()).isEqualTo(200);

        assertThat(waiting(other)).isEqualTo(waiting);
        assertThat(waiting(stage.director())).isEmpty();
        assertThat(get(stage.director(), "").getStatus()).isEqualTo(404);
        assertThat(creation.initiative(stage).director()).isEqualTo(other);
    }

    @Test
    void choosingASuccessorWarnsThatTheDirectorLosesAccess() throws Exception {
        String form = "/direction/new";
        String said = "Quien deja la dirección no verá más la iniciativa";

        assertThat(page(stage.director(), form)).doesNotContain(said);
        assertThat(mvc.perform(post("/initiatives/" + stage.initiative() + form + "/fields")
                                .param("kind", "SUCCESSOR")
                                .with(as.visitor(stage.director())))
                        .andReturn()
                        .getResponse()
                        .getContentAsString(StandardCharsets.UTF_8))
                .contains(said);
    }

    @Test
    void aCouncilMemberWhoBecomesActingDirectorIsRecusedFromTheOpenVote() throws Exception {
        creation.completeAllSteps(stage);
        Round round = creation.openRound(stage);
        UUID member = round.roll().get(1).holder();

        assertThat(name(stage.director(), "STAND_IN", member, until).getStatus())
                .as("by the director herself")
                .isEqualTo(409);
        assertThat(name(creation.person("admin", "ADMINISTRATOR"), "STAND_IN", member, until)
                        .getStatus())
                .isEqualTo(200);

        assertThat(creation.openRound(stage).roll().get(1).recused()).isTrue();
        assertThat(mvc.perform(put("/api/rounds/" + round.id() + "/ballot")
                                .with(as.person(member))
                                .contentType(MediaType.APPLICATION_JSON)
                                .content("{\"data\":{\"vote\":\"APPROVE\"}}"))
                        .andReturn()
                        .getResponse()
                        .getStatus())
                .isEqualTo(403);
    }

    @Test
    void invalidAppointmentsAreRejectedWithAnExplanation() throws Exception {
        UUID professional = creation.member(stage, "PROFESSIONAL");
        UUID adviser = creation.adviser(stage);

        assertThat(refused(
                        name(
                                stage.director(),
                                "STAND_IN",
                                other,
                                calendar.today().minusDays(1)),
                        422))
                .contains("until");
        assertThat(refused(send(stage.director(), "STAND_IN", "nadie.con.cuenta", until), 422))
                .contains("person");
        assertThat(refused(name(stage.director(), "STAND_IN", creation.chair(stage), until), 409))
                .contains("preside el consejo");
        assertThat(refused(name(stage.director(), "SUCCESSOR", adviser, null), 409))
                .contains("asesora");
        assertThat(refused(name(professional, "STAND_IN", other, until), 403)).contains("Solicítelo");
        assertThat(name(other, "STAND_IN", other, until).getStatus()).isEqualTo(404);
        assertThat(JsonPath.<List<String>>read(
                        get(professional, "/direction").getContentAsString(StandardCharsets.UTF_8), "$.may"))
                .isEmpty();
    }

    @Test
    void allErrorsAreShownTogetherAndBeforeWarnings() throws Exception {
        String chair = people.find(creation.chair(stage)).orElseThrow().username();
        String member = bodies.seats(creation.initiative(stage).body()).stream()
                .filter(it -> it.position() != Position.CHAIR && it.holder() != null)
                .flatMap(it -> people.find(it.holder()).stream())
                .findFirst()
                .orElseThrow()
                .username();

        assertThat(typed(chair, calendar.today().minusDays(1), "por"))
                .contains("Preside el consejo", "Escriba una fecha a partir del", "Escriba al menos 10")
                .doesNotContain("_warned");
        assertThat(typed(chair, until, GROUNDS)).contains("preside el consejo").doesNotContain("_warned");
        assertThat(typed(member, until, GROUNDS)).contains("_warned");
        assertThat(creation.initiative(stage).standIn()).as("only asked").isNull();
    }

    /** Submits the form as the director and returns the resulting page. */
    private String typed(String username, LocalDate last, String grounds) throws Exception {
        return mvc.perform(post("/initiatives/" + stage.initiative() + "/direction/new")
                        .param("kind", "STAND_IN")
                        .param("person", username)
                        .param("until", last.toString())
                        .param("grounds", grounds)
                        .with(as.visitor(stage.director())))
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
    }

    private static String refused(MockHttpServletResponse answer, int status) throws Exception {
        assertThat(answer.getStatus()).isEqualTo(status);
        return answer.getContentAsString(StandardCharsets.UTF_8);
    }

    private MockHttpServletResponse name(UUID by, String kind, UUID person, LocalDate last) throws Exception {
        return send(by, kind, people.find(person).orElseThrow().username(), last);
    }

    private MockHttpServletResponse send(UUID by, String kind, String username, LocalDate last) throws Exception {
        Map<String, Object> data = new HashMap<>(Map.of("kind", kind, "person", username, "grounds", GROUNDS));
        if (last != null) {
            data.put("until", last.toString());
        }
        return mvc.perform(post("/api/initiatives/" + stage.initiative() + "/direction")
                        .with(as.person(by))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content(JsonMapper.shared().writeValueAsString(Map.of("data", data))))
                .andReturn()
                .getResponse();
    }

    private MockHttpServletResponse get(UUID by, String path) throws Exception {
        return mvc.perform(MockMvcRequestBuilders.get("/api/initiatives/" + stage.initiative() + path)
                        .with(as.person(by)))
                .andReturn()
                .getResponse();
    }

    private MockHttpServletResponse hold(UUID by) throws Exception {
        return mvc.perform(post("/api/initiatives/" + stage.initiative() + "/hold")
                        .with(as.person(by))
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{}"))
                .andReturn()
                .getResponse();
    }

    private String page(UUID by, String path) throws Exception {
        return seen(by, "/initiatives/" + stage.initiative() + path);
    }

    private String seen(UUID by, String path) throws Exception {
        return mvc.perform(MockMvcRequestBuilders.get(path).with(as.visitor(by)))
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
    }

    private String named(UUID person) {
        return people.find(person).orElseThrow().displayName();
    }

    private String taskOf(UUID person) {
        return creation.as(
                person,
                () -> tasks.page(stage.initiative(), MyTasks.Scope.BOTH, null, 50)
                        .items()
                        .get(0)
                        .id());
    }

    private List<String> waiting(UUID person) {
        return creation.as(
                person,
                () -> tasks.page(stage.initiative(), MyTasks.Scope.BOTH, null, 50).items().stream()
                        .map(MyTasks.TaskView::definition)
                        .toList());
    }
}
