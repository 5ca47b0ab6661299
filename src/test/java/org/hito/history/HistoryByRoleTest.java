package org.hito.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.round.CouncilFixture;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Tests what each role sees of an initiative's history, diagram and page. */
@HitoTest
class HistoryByRoleTest {

    private static final String TYPED = "Hipótesis que nadie más conoce";

    @Autowired
    CreationFixture fixture;

    @Autowired
    CouncilFixture council;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Bodies bodies;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    History auditHistory;

    @Autowired
    InitiativeHistory initiativeHistory;

    @Test
    void theCouncilSeesDraftContentOnlyAfterSubmission() {
        Stage stage = fixture.registered();
        hypothesis(stage);
        UUID auditor = fixture.person("auditor", "AUDITOR");
        assertThat(history(stage, stage.director())).contains(TYPED);
        assertThat(history(stage, auditor)).contains(TYPED);
        assertThat(history(stage, fixture.chair(stage))).doesNotContain(TYPED).contains("task.submitted");
        assertThat(hashes(stage, fixture.chair(stage)))
                .as("the chain can be followed all the same")
                .isEqualTo(hashes(stage, auditor));

        fixture.workUntil(stage, "record-commitments");
        assertThat(history(stage, stage.director())).contains("document.uploaded", ".pdf");
        assertThat(history(stage, fixture.chair(stage)))
                .as("not even by its name is a file told before it is submitted")
                .contains("document.uploaded")
                .doesNotContain(".pdf");

        fixture.completeAllSteps(stage);
        assertThat(history(stage, fixture.chair(stage))).contains(TYPED, ".pdf");
    }

    @Test
    void aRecusedMemberSeesEntriesButNotTheirFormData() {
        Stage stage = fixture.registered();
        hypothesis(stage);
        fixture.completeAllSteps(stage);
        List<UUID> members = members(stage);
        UUID recused = members.get(2);
        assertThat(history(stage, recused)).contains(TYPED);
        api(
                200,
                recused,
                post("/api/rounds/" + fixture.openRound(stage).id() + "/recusals"),
                "{\"grounds\":\"Es mi empresa\"}");
        assertThat(history(stage, recused)).doesNotContain(TYPED, "council.recusal-declared");
        submitAProject(stage);
        assertThat(history(stage, recused))
                .contains("task.submitted", "initiative.check-completed")
                .doesNotContain(TYPED, "council.recusal-declared");
        assertThat(history(stage, members.get(1))).contains(TYPED);
        assertThat(page(200, recused, "/initiatives/" + stage.initiative() + "/history.csv"))
                .doesNotContain(TYPED);
    }

    @Test
    void aRecusedMemberHasNoLinkOrAccessToTheDossier() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        UUID member = members(stage).get(2);
        String overview = "/initiatives/" + stage.initiative();
        String dossier = overview + "/dossier";
        assertThat(page(200, member, overview)).contains("\"" + dossier + "\"");
        api(
                200,
                member,
                post("/api/rounds/" + fixture.openRound(stage).id() + "/recusals"),
                "{\"grounds\":\"Es mi empresa\"}");
        assertThat(page(200, member, overview)).doesNotContain("\"" + dossier + "\"");
        page(403, member, dossier);
        assertThat(page(200, members(stage).get(1), overview)).contains("\"" + dossier + "\"");
    }

    @Test
    void tasksCreatedForAllMembersAreGroupedIntoOneLineOnThePage() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        int members = members(stage).size();
        String history = "/initiatives/" + stage.initiative() + "/history";
        String page = page(200, stage.director(), history + "?routine=true");

        assertThat(page(200, stage.director(), history))
                .doesNotContain("para " + members + " miembros")
                .contains("routine=true");
        assertThat(page.split("para " + members + " miembros", -1)).hasSize(2);
        assertThat(page.split("n\\.º \\d+", -1)).hasSize(members);
        assertThat(summaries(stage, stage.director()).stream()
                        .filter(it -> it.contains("Votar"))
                        .distinct())
                .as("the interface tells each on its own")
                .hasSize(1);
        assertThat(summaries(stage, stage.director()).stream().filter(it -> it.contains("Votar")))
                .hasSize(members);
    }

    @Test
    void onlyAuditorsCanReadABodysHistory() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        UUID auditor = fixture.person("auditor", "AUDITOR");
        String path = "/audit/bodies/"
                + jdbc.sql("SELECT body::text FROM initiative WHERE id = ?")
                        .param(stage.initiative())
                        .query(String.class)
                        .single();

        assertThat(page(200, auditor, path)).contains("puesto de", "action=\"" + path + "\"");
        assertThat(page(200, auditor, "/audit/system")).contains("action=\"/audit/system\"");
        assertThat(page(200, auditor, "/audit?limit=200")).contains("/audit/bodies/");
        page(403, fixture.chair(stage), path);
        page(404, auditor, "/audit/bodies/nothing");
    }

    @Test
    void onlyTheVoterAndAuditorsSeeABallotUntilTheRoundCloses() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        List<UUID> members = members(stage);
        String round = "/api/rounds/" + fixture.openRound(stage).id();
        api(200, members.get(2), post(round + "/recusals"), "{\"grounds\":\"Es mi empresa\"}");
        api(
                200,
                members.get(1),
                put(round + "/ballot"),
                "{\"data\":{\"vote\":\"RETURN\",\"grounds\":\"Motivo reservado\"}}");
        for (UUID blind : List.of(members.get(0), stage.director())) {
            assertThat(history(stage, blind)).contains("council.ballot-cast").doesNotContain("Motivo reservado");
            assertThat(summaries(stage, blind))
                    .anyMatch(it -> it.startsWith("Se votó en representación"))
                    .noneMatch(it -> it.contains("Devolver") || it.contains("RETURN"));
        }
        for (UUID seeing : List.of(members.get(1), fixture.person("auditor", "AUDITOR"))) {
            assertThat(history(stage, seeing)).contains("Motivo reservado");
        }
        fixture.council(stage, Vote.RETURN);
        assertThat(history(stage, members.get(0))).contains("Motivo reservado");
        submitAProject(stage);
        assertThat(history(stage, members.get(2)))
                .contains("initiative.check-completed")
                .doesNotContain("council.ballot-cast", "Motivo reservado");
    }

    @Test
    void aMemberWhoIsRecusedFromAProjectSeesThatOthersVotedButNotHow() {
        Stage stage = fixture.registered();
        List<UUID> members = members(stage);
        UUID project = submitAProject(stage);
        String round = "/api/rounds/" + council.last(project).id();
        api(200, members.get(2), post(round + "/recusals"), "{\"grounds\":\"Es mi empresa\"}");
        members.stream()
                .filter(it -> !it.equals(members.get(2)))
                .takeWhile(it -> council.last(project).open())
                .forEach(it -> api(
                        200,
                        it,
                        put(round + "/ballot"),
                        "{\"data\":{\"vote\":\"RETURN\",\"grounds\":\"Motivo reservado\"}}"));

        assertThat(history(stage, members.get(0))).contains("Motivo reservado");
        assertThat(history(stage, members.get(2)))
                .contains("council.ballot-cast")
                .doesNotContain("Motivo reservado");
    }

    /** A later matter must not reopen the history of a member who is recused from the milestone. */
    private UUID submitAProject(Stage stage) {
        UUID body = fixture.initiative(stage).body();
        return council.project(
                new CouncilFixture.SubmittedMilestone(
                        UUID.randomUUID(),
                        body,
                        stage.initiative(),
                        stage.director(),
                        stage.director(),
                        List.of(),
                        List.of()),
                "Feria");
    }

    @Test
    void changingOnlyTheReasonShowsTheVoteAsUnchanged() {
        CouncilFixture.SubmittedMilestone asked = council.council(5);
        String ballot = "/api/rounds/" + council.last(asked).id() + "/ballot";
        for (String grounds : List.of("Cuesta mucho dinero", "Cuesta demasiado")) {
            api(
                    200,
                    asked.members().get(1),
                    put(ballot),
                    "{\"data\":{\"vote\":\"REJECT\",\"grounds\":\"%s\"}}".formatted(grounds));
        }
        UUID auditor = fixture.person("auditor", "AUDITOR");
        String path = "/initiatives/" + asked.initiative() + "/history";

        int changed = JsonPath.<List<Integer>>read(
                        api(200, auditor, get("/api" + path + "?limit=200"), null),
                        "$.items[?(@.event=='council.ballot-changed')].seq")
                .get(0);
        assertThat(page(200, auditor, path + "/" + changed))
                .containsPattern("(?s)<th[^>]*>Voto</th>\\s*<td[^>]*><span[^>]*>sin cambio</span></td>")
                .containsPattern("(?s)<th[^>]*>Justificación</th>\\s*<td[^>]*><del>Cuesta mucho dinero</del>")
                .doesNotContain(">–<");
    }

    @Test
    void theCsvExportHasARecusalRulingsReasonInItsOwnCell() {
        CouncilFixture.SubmittedMilestone asked = council.council(5);
        String recusals = "/api/rounds/" + council.last(asked).id() + "/recusals";
        api(
                200,
                asked.members().get(1),
                post(recusals),
                "{\"grounds\":\"Su empresa se beneficia\",\"seat\":\"%s\"}"
                        .formatted(asked.seats().get(2)));
        UUID claim = council.last(asked).roll().stream()
                .flatMap(it -> it.claims().stream())
                .findFirst()
                .orElseThrow()
                .id();
        api(
                200,
                asked.chair(),
                post(recusals + "/" + claim + "/ruling"),
                "{\"ruling\":\"UPHELD\",\"grounds\":\"He visto los papeles\"}");

        String sheet = page(
                200,
                fixture.person("auditor", "AUDITOR"),
                "/initiatives/" + asked.initiative() + "/history.csv?kind=council");
        assertThat(sheet.lines().filter(it -> it.contains("council.recusal-upheld")))
                .as("in a cell of its own, not only among all that was entered")
                .singleElement()
                .asString()
                .contains(",\"He visto los papeles\",");
    }

    @Test
    void recusalEntriesNameTheChallengedMemberAndAreFoundByThatMember() {
        CouncilFixture.SubmittedMilestone asked = council.council(5);
        UUID member = asked.members().get(2);
        String name = jdbc.sql("SELECT display_name FROM person WHERE id = ?")
                .param(member)
                .query(String.class)
                .single();
        String recusals = "/api/rounds/" + council.last(asked).id() + "/recusals";
        api(
                200,
                asked.members().get(1),
                post(recusals),
                "{\"grounds\":\"Su empresa se beneficia\",\"seat\":\"%s\"}"
                        .formatted(asked.seats().get(2)));
        UUID claim = council.last(asked).roll().get(2).claims().get(0).id();
        api(
                200,
                asked.chair(),
                post(recusals + "/" + claim + "/ruling"),
                "{\"ruling\":\"UPHELD\",\"grounds\":\"He visto los papeles\"}");

        String found = api(
                200,
                fixture.person("auditor", "AUDITOR"),
                get("/api/audit/search?kind=council&limit=200&about=" + member),
                null);
        assertThat(JsonPath.<List<String>>read(found, "$.items[*].event"))
                .contains("council.recusal-claimed", "council.recusal-upheld");

        List<HistoryEntry> recorded = PageOf.all(after -> auditHistory.page(
                        HistoryQuery.all(AuditStream.initiative(asked.initiative())), after, PageLimit.MAX))
                .filter(it -> it.event().startsWith("council.recusal-"))
                .toList();
        assertThat(initiativeHistory.describe(recorded))
                .hasSize(2)
                .allMatch(it -> it.sentence().contains(name));
        List<HistoryEntry> earlier = recorded.stream()
                .map(it -> {
                    Map<String, Object> data = new HashMap<>(it.data());
                    data.remove("holder");
                    return it.with(data);
                })
                .toList();
        assertThat(initiativeHistory.describe(earlier))
                .as("the round knows who held the seat")
                .hasSize(2)
                .allMatch(it -> it.sentence().contains(name));
    }

    @Test
    void advisersAndOutsidersCannotReadTheHistory() {
        Stage stage = fixture.registered();
        UUID adviser = fixture.adviser(stage);
        String path = "/initiatives/" + stage.initiative();
        page(200, adviser, path);
        for (String part : List.of("/story", "/history", "/history/1", "/history.csv", "/history.json")) {
            page(403, adviser, path + part);
            page(404, fixture.person("stranger", null), path + part);
            page(404, fixture.person("admin", "ADMINISTRATOR"), path + part);
        }
        api(403, adviser, get("/api" + path + "/history"), null);
        api(403, adviser, get("/api" + path + "/story"), null);
        assertThat(page(200, adviser, path))
                .doesNotContain(path + "/story", path + "/history", path + "/council")
                .contains(path + "/dossier");
    }

    @Test
    void entriesDistinguishPeopleFromTheProcessAndNameWhoTriggeredIt() {
        Stage stage = fixture.registered();
        String history = history(stage, stage.director());
        String username = JsonPath.<List<String>>read(history, "$.items[?(@.seq==1)].actor.username")
                .get(0);
        assertThat(username).startsWith("director-");
        Map<String, Object> entered = JsonPath.<List<Map<String, Object>>>read(
                        history, "$.items[?(@.event=='initiative.phase-entered')]")
                .get(0);
        assertThat(JsonPath.<String>read(entered, "$.actor.kind")).isEqualTo("PROCESS");
        assertThat(JsonPath.<Object>read(entered, "$.actor.username")).isNull();
        assertThat(JsonPath.<String>read(entered, "$.data.causedBy"))
                .isEqualTo(stage.director().toString());
        int seq = JsonPath.read(entered, "$.seq");
        assertThat(page(200, stage.director(), "/initiatives/" + stage.initiative() + "/history/" + seq))
                .contains("El sistema", "Iniciado por", ">director<");
    }

    @Test
    void anExportContainsAllEntriesVisibleToItsReaderAndIsLogged() {
        Stage stage = fixture.registered();
        fixture.work(
                stage,
                data -> data.put("hypothesis", "=HYPERLINK(\"http://x\";\"y\"), con \"comillas\"\ny otra línea"));
        String path = "/initiatives/" + stage.initiative();
        MockHttpServletResponse answer = ask(stage.director(), path + "/history.csv");
        String csv = text(answer);
        assertThat(answer.getContentType()).startsWith("text/csv");
        assertThat(answer.getHeader("Content-Disposition"))
                .startsWith("attachment; filename=\"IC-")
                .endsWith(".csv\"");
        assertThat(csv).startsWith("\ufeff\"seq\",\"at\",\"who\",\"event\"");
        List<Integer> seqs = JsonPath.read(history(stage, stage.director()), "$.items[*].seq");
        assertThat(csv.lines().filter(it -> it.matches("\"\\d+\",.*"))).hasSameSizeAs(seqs);
        assertThat(csv).contains("con \\\"\"comillas").doesNotContain(",\"=");
        assertThat(page(200, fixture.chair(stage), path + "/history.csv")).doesNotContain("HYPERLINK");
        List<Object> entries = JsonPath.read(page(200, stage.director(), path + "/history.json"), "$[*].hash");
        assertThat(entries).hasSameSizeAs(seqs);
        assertThat(system("audit.exported")).filteredOn(it -> it.contains(path)).hasSize(3);
    }

    @Test
    void onlyAuditorsVerifyTheHistoryAndOnlyTheirReadsAreLogged() {
        Stage stage = fixture.registered();
        UUID auditor = fixture.person("auditor", "AUDITOR");
        String path = "/initiatives/" + stage.initiative();
        String verdict = api(200, auditor, get("/api" + path + "/history/verification"), null);
        assertThat(JsonPath.<Boolean>read(verdict, "$.whole")).isTrue();
        page(200, auditor, path + "/history/verification");
        page(200, auditor, path + "/history?kind=task");
        assertThat(system("audit.read")).anyMatch(it -> it.contains(path + "/history?kind=task"));
        for (UUID other : List.of(stage.director(), fixture.chair(stage))) {
            api(403, other, get("/api" + path + "/history/verification"), null);
            page(403, other, path + "/history/verification");
            page(200, other, path + "/history?phase=MOBILISATION");
        }
        assertThat(system("audit.read"))
                .isNotEmpty()
                .noneMatch(it -> it.contains(path + "/history?phase=MOBILISATION"));
    }

    @Test
    void aDiagramLinksToTheRunningPhaseAndShowsStepsByRole() {
        Stage stage = fixture.registered();
        hypothesis(stage);
        String diagram = "/initiatives/" + stage.initiative() + "/diagram";
        String tree = api(200, stage.director(), get("/api/initiatives/" + stage.initiative() + "/processes"), null);
        String phase = JsonPath.read(tree, "$.children[0].id");
        assertThat(page(200, stage.director(), diagram)).contains(diagram + "/" + phase);
        String inside = page(200, stage.director(), diagram + "/" + phase);
        assertThat(inside).contains("UserTask_FormulateHypothesis", "UserTask_AssessEnvironment");
        String done = diagram + "/" + phase + "/steps/UserTask_FormulateHypothesis";
        assertThat(page(200, stage.director(), done)).contains(TYPED);
        assertThat(page(200, fixture.chair(stage), done))
                .doesNotContain(TYPED)
                .contains("aún no se ha presentado al consejo");
        assertThat(page(200, fixture.person("auditor", "AUDITOR"), done)).contains(TYPED);
        String open = diagram + "/" + phase + "/steps/UserTask_AssessEnvironment";
        String task = fixture.open(stage).get(0).id();
        assertThat(page(200, stage.director(), open)).contains("/tasks/" + task);
        assertThat(page(200, fixture.chair(stage), open)).doesNotContain("/tasks/" + task);

        Stage other = fixture.registered();
        page(404, other.director(), "/initiatives/" + other.initiative() + "/diagram/" + phase);
        page(404, stage.director(), diagram + "/" + phase + "/steps/UserTask_Nothing");
        page(404, fixture.person("stranger", null), diagram);
    }

    @Test
    void theInitiativePageShowsTasksAndActionsByRole() {
        Stage stage = fixture.registered();
        String path = "/initiatives/" + stage.initiative();
        String task = "/tasks/" + fixture.open(stage).get(0).id();
        assertThat(page(200, stage.director(), path))
                .contains(task, path + "/withdraw", path + "/hold", path + "/plan");
        assertThat(page(200, fixture.person("auditor", "AUDITOR"), path))
                .contains("Formular la hipótesis")
                .doesNotContain(task, path + "/withdraw", path + "/hold");
        assertThat(page(200, fixture.chair(stage), path))
                .doesNotContain(task, "Formular la hipótesis", path + "/withdraw");
        assertThat(page(200, fixture.adviser(stage), path)).doesNotContain(task, path + "/withdraw");
        page(404, fixture.person("stranger", null), path);
        fixture.completeAllSteps(stage);
        String round = "/rounds/" + fixture.openRound(stage).id();
        assertThat(page(200, fixture.chair(stage), path)).contains(round);
    }

    private void hypothesis(Stage stage) {
        assertThat(fixture.work(stage, data -> data.put("hypothesis", TYPED))).isEqualTo("formulate-hypothesis");
    }

    private List<UUID> members(Stage stage) {
        return bodies.seats(fixture.initiative(stage).body()).stream()
                .map(Seat::holder)
                .toList();
    }

    private List<String> system(String event) {
        return jdbc.sql(
                        "SELECT v.data FROM audit_entry e JOIN audit_value v USING (stream, seq) WHERE e.stream = 'system' AND e.event = ?")
                .param(event)
                .query(String.class)
                .list();
    }

    private String history(Stage stage, UUID person) {
        return api(200, person, get("/api/initiatives/" + stage.initiative() + "/history?limit=200"), null);
    }

    private List<String> hashes(Stage stage, UUID person) {
        return JsonPath.read(history(stage, person), "$.items[*].hash");
    }

    private List<String> summaries(Stage stage, UUID person) {
        return JsonPath.read(history(stage, person), "$.items[*].summary");
    }

    private String page(int status, UUID person, String path) {
        MockHttpServletResponse answer = ask(person, path);
        String content = text(answer);
        assertThat(answer.getStatus()).as(path + ": " + content).isEqualTo(status);
        return content;
    }

    private MockHttpServletResponse ask(UUID person, String path) {
        return perform(get(path).accept("text/html").with(as.visitor(person)));
    }

    private String api(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        if (body != null) {
            request.contentType("application/json").content(body);
        }
        MockHttpServletResponse answer = perform(request.with(as.person(person)));
        String content = text(answer);
        assertThat(answer.getStatus()).as(content).isEqualTo(status);
        return content;
    }

    private MockHttpServletResponse perform(MockHttpServletRequestBuilder request) {
        try {
            return mvc.perform(request).andReturn().getResponse();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static String text(MockHttpServletResponse answer) {
        return new String(answer.getContentAsByteArray(), StandardCharsets.UTF_8);
    }
}
