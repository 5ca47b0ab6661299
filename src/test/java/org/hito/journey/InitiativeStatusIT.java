package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.StatusOracle.NONE;
import static org.hito.journey.StatusOracle.OFF;
import static org.hito.journey.StatusOracle.ON;
import static org.hito.journey.StatusOracle.RISK;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/**
 * Tests an initiative's status report: its levels (on track, at risk, off track), its money totals and who may read
 * what. The tests move the clock by months, so they have their own database.
 */
@DemoTest
@AtDepth(Depth.THOROUGH)
class InitiativeStatusIT {

    private static final Instant START = Instant.parse("2041-02-05T15:00:00Z");
    private static final int LIVES = Integer.getInteger("status.lives", Depth.of(1, 4));

    /** From this number of lives on, every dimension reaches every level. */
    private static final int LIVES_FOR_ALL_LEVELS = 4;

    private static final int STEPS = 14;

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    MockMvc mvc;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    @Test
    void everyLevelEqualsTheWorstThatTheOracleFinds() {
        Map<String, Set<String>> seen = new TreeMap<>();
        for (int seed = 0; seed < LIVES; seed++) {
            RandomInitiativeDriver life = seed % 4 == 3 ? life("STRUCTURING", seed) : operating(seed);
            List<Runnable> events = new ArrayList<>(Collections.nCopies(STEPS, life::step));
            events.addAll(
                    seed * 5 % STEPS,
                    List.of(() -> life.command("hold"), () -> life.waitDays(20), () -> life.command("resume")));
            events.add(() -> life.command("withdraw"));
            for (Runnable event : events) {
                event.run();
                Map<String, String> expected = new StatusOracle(life.client(), calendar, life.id()).levels();
                for (String reader : List.of("director", "council1")) {
                    JsonNode status = status(life, reader);
                    assertThat(levels(status))
                            .as("seed %d on %s: %s", seed, calendar.today(), status)
                            .isEqualTo(expected);
                }
                expected.forEach((name, level) ->
                        seen.computeIfAbsent(name, it -> new TreeSet<>()).add(level));
            }
        }
        assertThat(seen).hasSize(6);
        assertThat(seen.values().stream().flatMap(Set::stream)).contains(NONE, ON, OFF);
        if (LIVES >= LIVES_FOR_ALL_LEVELS) {
            assertThat(seen)
                    .isNotEmpty()
                    .allSatisfy((name, levels) -> assertThat(levels).as(name).contains(NONE, ON, OFF));
            assertThat(seen.get("overall")).contains(RISK);
        }
    }

    @Test
    void theDemonstrationHasTheSameMixOfLevelsAndWorkingLinksForEveryReader() {
        ApiClient client = new ApiClient(port, as);
        Set<String> overall = new TreeSet<>();
        Map<String, Map<String, String>> expected = new TreeMap<>();
        for (String reader : List.of("director", "auditor", "chair", "advisor1")) {
            JsonNode rows =
                    client.get(reader, "/api/portfolio").must(200).body().path("items");
            assertThat(rows).as(reader).isNotEmpty();
            for (JsonNode row : rows) {
                if (row.at("/initiative/name").asString().startsWith("Estado ")) {
                    continue;
                }
                String id = row.at("/initiative/id").asString();
                JsonNode status = client.get(reader, "/api/initiatives/" + id + "/status")
                        .must(200)
                        .body();
                assertThat(row.path("health")).isEqualTo(status);
                assertThat(levels(status))
                        .as("%s: %s", reader, status)
                        .isEqualTo(expected.computeIfAbsent(id, it -> new StatusOracle(client, calendar, it).levels()));
                for (String url : Depth.sample(
                        status.findValuesAsString("url").stream().distinct().toList(), 2)) {
                    Answer.of(mvc, 200, get(url).with(as.visitor(reader)));
                }
                overall.add(status.path("overall").asString());
            }
        }
        assertThat(overall).containsOnly(ON, RISK);
    }

    @Test
    void aPledgeIsOverdueFromTheDayAfterItsDateAndProjectFundsStayApart() {
        RandomInitiativeDriver life = life("MOBILISATION", 0);
        life.receive(life.pledge("INITIATIVE", 1000, "COP", 0), 400);
        life.pledge(life.propose(), 70, "COP", 0);
        assertThat(levels(status(life, "director"))).containsEntry("FUNDING", ON);

        life.waitDays(1);

        JsonNode status = status(life, "director");
        assertThat(levels(status)).containsEntry("FUNDING", RISK);
        assertThat(Stream.of("pledged", "received", "overdue", "projectFunds")
                        .map(it -> status.at("/money/0/" + it).asInt()))
                .containsExactly(1000, 400, 600, 70);
    }

    @Test
    void aProjectThatTheCouncilCannotSeeSetsTheLevelButIsNotNamed() {
        RandomInitiativeDriver life = life("MOBILISATION", 0);
        String project = life.propose();
        String pledge = life.pledge(project, 70, "COP", 0);
        life.waitDays(60);

        assertThat(status(life, "auditor").findValuesAsString("url"))
                .contains("/projects/" + project, "/contributions/" + pledge);
        JsonNode status = status(life, "council1");
        assertThat(levels(status)).containsEntry("PROJECTS", OFF).containsEntry("FUNDING", OFF);
        assertThat(status.toString()).doesNotContain(project, pledge);
        assertThat(overview(life, "council1")).contains("no puede consultar").doesNotContain(project, pledge);
        for (String outsider : List.of("admin", "advisor1")) {
            life.client()
                    .get(outsider, "/api/initiatives/" + life.id() + "/status")
                    .must(404);
        }
    }

    @Test
    void aRecusedMemberSeesTheLevelOfThePlanButNotItsActions() {
        RandomInitiativeDriver life = operating(0);
        life.waitDays(360);
        life.submitAnnualReport();
        String round = new DemoUserDriver(life.client()).newestRound(life.id());
        life.client()
                .post("council2", "/api/rounds/" + round + "/recusals", Map.of("grounds", "Mi firma es parte"))
                .must(200);

        assertThat(status(life, "council1").toString()).contains("#action-");
        assertThat(overview(life, "council1"))
                .contains("#action-", "year-title")
                .doesNotContain("/expenses/new");
        assertThat(levels(status(life, "council2"))).containsEntry("PLAN", OFF);
        assertThat(status(life, "council2").toString()).doesNotContain("/years/");
        assertThat(overview(life, "council2")).contains("health-title").doesNotContain("#action-", "year-title");
        assertThat(overview(life, "director")).contains("/expenses/new", "/measurements/new");
    }

    @Test
    void anOverdueActionThatIsMovedStaysAtRiskAndKeepsItsFirstDateAndReason() {
        RandomInitiativeDriver life = operating(0);
        String first = calendar.today().plusDays(90).toString();
        life.waitDays(125);
        JsonNode year = life.client()
                .get("director", "/api/initiatives/" + life.id() + "/years")
                .body()
                .at("/items/0");
        String plan =
                "/initiatives/" + life.id() + "/years/" + year.path("year").asInt();
        List<String> actions = year.path("actions")
                .valueStream()
                .map(it -> plan + "/actions/" + it.path("id").asString())
                .toList();
        String action = actions.get(0);
        actions.stream().skip(1).forEach(it -> report(life, it, Map.of("progress", 100)));
        assertThat(levels(status(life, "director"))).containsEntry("PLAN", OFF);
        assertThat(page(life, plan)).contains(badge(OFF));

        Map<String, Object> unexplained =
                Map.of("progress", 50, "end", calendar.today().plusDays(5).toString());
        life.client().post("director", "/api" + action, unexplained).must(422);
        assertThat(moveOnPage(action, " ", 422)).contains("#tell-grounds");
        moveOnPage(action + "/preview", "", 200);
        moveOnPage(action, "Se aplazó la <feria> {0}", 302);

        JsonNode status = status(life, "council1");
        assertThat(levels(status))
                .containsEntry("PLAN", RISK)
                .isEqualTo(new StatusOracle(life.client(), calendar, life.id()).levels());
        assertThat(status.at("/rescheduled/0/firstDue").asString()).isEqualTo(first);
        assertThat(page(life, plan)).contains(badge(RISK));
        for (String path : List.of(plan, action, "/initiatives/" + life.id())) {
            assertThat(page(life, path))
                    .contains("Plazo original: 6 may 2041", "Motivo: Se aplazó la &lt;feria&gt; {0}");
        }

        report(life, action, Map.of("progress", 100));
        assertThat(levels(status(life, "director"))).containsEntry("PLAN", ON);
        assertThat(status(life, "director").path("rescheduled")).hasSize(1);
    }

    @Test
    void aVoteThatIsCalledAgainAndAgainCountsFromItsFirstLapse() {
        RandomInitiativeDriver life = operating(0);
        life.submitAnnualReport();
        assertThat(levels(status(life, "director"))).containsEntry("SCHEDULE", ON);

        for (int day = 0; day <= 32; day += 4) {
            String round = openRound(life);
            life.client()
                    .post("chair", "/api/rounds/" + round + "/close", Map.of("grounds", "Nadie votó"))
                    .must(200);
            assertThat(levels(status(life, "council1")))
                    .as("day %d", day)
                    .containsEntry("SCHEDULE", day > 30 ? OFF : RISK);
            life.waitDays(4);
        }
        assertThat(overview(life, "council1")).contains("9 votaciones sin quórum desde el 5 feb 2041");

        life.vote();
        assertThat(overview(life, "council1")).doesNotContain("sin quórum desde");
    }

    @Test
    void aGateHasTheSameMarkAndTheSamePersonOnEveryPage() {
        RandomInitiativeDriver life = life("MOBILISATION", 0);
        String project = "/projects/" + life.propose();
        String board = "/initiatives/" + life.id() + "/projects";
        assertThat(page(life, board)).doesNotContain("status-mark");

        for (String level : List.of(RISK, OFF)) {
            life.waitDays(30);
            assertThat(levels(status(life, "director"))).containsEntry("PROJECTS", level);
            for (String path : List.of(board, board + "?stage=IDEA", project)) {
                assertThat(page(life, path)).contains(badge(level), "La decisión venció");
            }
        }
        String name = as.view("director").displayName();
        JsonNode gate = new DemoUserDriver(life.client())
                .tasks("director", life.id()).stream()
                        .filter(it -> it.hasNonNull("project"))
                        .findFirst()
                        .orElseThrow();
        assertThat(page(life, project)).contains("A cargo de " + name);
        assertThat(page(life, "/tasks/" + gate.path("id").asString()))
                .containsSubsequence("class=\"holder\"", name, "/claim")
                .doesNotContain("Sin asignar");
    }

    @Test
    void aLateMilestoneHasOneDelayAndStaysAtRiskOnceItIsMoved() {
        RandomInitiativeDriver life = life("MOBILISATION", 0);
        life.vote(); // confirms the import
        String home = "/initiatives/" + life.id();
        JsonNode initiative = life.client().get("director", "/api" + home).body();
        LocalDate planned =
                LocalDate.parse(initiative.at("/milestones/0/planned").asString());
        life.waitDays((int) ChronoUnit.DAYS.between(calendar.today(), planned) + 40);
        int lateBy = life.client()
                .get(
                        "director",
                        "/api/portfolio?q=" + initiative.path("reference").asString())
                .body()
                .at("/items/0/lateBy")
                .asInt();

        assertThat(page(life, home + "/plan?days=15")).contains("id=\"delay-existing\">" + lateBy + "<");
        assertThat(status(life, "director").at("/dimensions/0/reasons").findValuesAsString("url"))
                .as("the delay and the forecast, without the overdue step")
                .containsExactly(home + "#plan-title", home + "#forecast");
        assertThat(levels(status(life, "director"))).containsEntry("SCHEDULE", OFF);

        Map<String, Object> move = Map.of(
                "phase",
                "MOBILISATION",
                "planned",
                calendar.today().plusDays(20).toString(),
                "following",
                true,
                "grounds",
                "Faltan firmas");
        life.client().post("director", "/api" + home + "/plan", move).must(200);
        assertThat(levels(status(life, "director")))
                .containsEntry("SCHEDULE", RISK)
                .isEqualTo(new StatusOracle(life.client(), calendar, life.id()).levels());
        assertThat(overview(life, "director")).contains("Venció el cierre de la movilización", "Motivo: Faltan firmas");
    }

    private static String openRound(RandomInitiativeDriver life) {
        return life.client()
                .get("director", "/api/rounds?initiative=" + life.id())
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("status").asString().equals("OPEN"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();
    }

    private static JsonNode report(RandomInitiativeDriver life, String action, Map<String, Object> progress) {
        return life.client()
                .post("director", "/api" + action, progress)
                .must(200)
                .body();
    }

    private String moveOnPage(String action, String grounds, int status) {
        return Answer.of(
                mvc,
                status,
                post(action)
                        .with(as.visitor("director"))
                        .param("progress", "50")
                        .param("end", calendar.today().plusDays(20).toString())
                        .param("grounds", grounds));
    }

    private static String badge(String level) {
        return "data-level=\"" + level + "\"";
    }

    private String page(RandomInitiativeDriver life, String path) {
        return life.client().page(as.session("director"), path);
    }

    private RandomInitiativeDriver operating(int seed) {
        RandomInitiativeDriver life = life("OPERATING", seed);
        life.approvePlan();
        return life;
    }

    private RandomInitiativeDriver life(String phase, int seed) {
        clock.moveTo(START);
        return new RandomInitiativeDriver(() -> new ApiClient(port, as), clock, phase, seed);
    }

    private String overview(RandomInitiativeDriver life, String reader) {
        return life.client().page(as.session(reader), "/initiatives/" + life.id());
    }

    private static JsonNode status(RandomInitiativeDriver life, String reader) {
        return life.client()
                .get(reader, "/api/initiatives/" + life.id() + "/status")
                .must(200)
                .body();
    }

    private static Map<String, String> levels(JsonNode status) {
        Map<String, String> levels =
                new TreeMap<>(Map.of("overall", status.path("overall").asString()));
        status.path("dimensions")
                .forEach(it ->
                        levels.put(it.path("name").asString(), it.path("level").asString()));
        return levels;
    }
}
