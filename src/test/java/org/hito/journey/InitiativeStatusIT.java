package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.StatusOracle.NONE;
import static org.hito.journey.StatusOracle.OFF;
import static org.hito.journey.StatusOracle.ON;
import static org.hito.journey.StatusOracle.RISK;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** Levels, money and read rules of the status. The tests move the clock by months, so they have their own database. */
@DemoTest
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
            GeneratedLife life = seed % 4 == 3 ? life("STRUCTURING", seed) : operating(seed);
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
        assertThat(overall).contains(ON, RISK, OFF);
    }

    @Test
    void aPledgeIsOverdueFromTheDayAfterItsDateAndProjectFundsStayApart() {
        GeneratedLife life = life("MOBILISATION", 0);
        life.receive(life.pledge("INITIATIVE", 1000, "COP", 0), 400);
        life.pledge(life.propose(), 70, "COP", 0);
        assertThat(levels(status(life, "director"))).containsEntry("FUNDING", ON);

        life.waitDays(1);

        JsonNode status = status(life, "director");
        assertThat(levels(status)).containsEntry("FUNDING", OFF);
        assertThat(Stream.of("pledged", "received", "overdue", "projectFunds")
                        .map(it -> status.at("/money/0/" + it).asInt()))
                .containsExactly(1000, 400, 600, 70);
    }

    @Test
    void aProjectThatTheCouncilCannotSeeSetsTheLevelButIsNotNamed() {
        GeneratedLife life = life("MOBILISATION", 0);
        String project = life.propose();
        String pledge = life.pledge(project, 70, "COP", 0);
        life.waitDays(30);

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
        GeneratedLife life = operating(0);
        life.waitDays(360);
        life.submitAnnualReport();
        String round = new Player(life.client()).newestRound(life.id());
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

    private GeneratedLife operating(int seed) {
        GeneratedLife life = life("OPERATING", seed);
        life.approvePlan();
        return life;
    }

    private GeneratedLife life(String phase, int seed) {
        clock.moveTo(START);
        return new GeneratedLife(() -> new ApiClient(port, as), clock, phase, seed);
    }

    private String overview(GeneratedLife life, String reader) {
        return life.client().page(as.session(reader), "/initiatives/" + life.id());
    }

    private static JsonNode status(GeneratedLife life, String reader) {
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
