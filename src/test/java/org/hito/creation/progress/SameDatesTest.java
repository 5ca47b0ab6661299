package org.hito.creation.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlooks;
import org.hito.initiative.schedule.PhasePace;
import org.hito.journey.DownloadedText;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

/** Every page, report and call gives one answer about an initiative's steps, due dates, next milestone and forecast. */
@HitoTest
class SameDatesTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    DateFormatter dates;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck records;

    @Autowired
    Outlooks outlooks;

    private Api api;
    private Stage stage;
    private StepsClient team;
    private UUID director;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = creation.registered(answers -> IntStream.rangeClosed(1, 4)
                .forEach(it -> answers.put(
                        "plannedM" + it, calendar.today().plusDays(60L * it).toString())));
        team = new StepsClient(api, stage);
        director = stage.director();
    }

    @Test
    void aSlowPhaseHasOneRangeEverywhereAndPutsTheScheduleAtRisk() throws IOException {
        creation.work(stage);
        creation.work(stage);
        assertThat(schedule().path("level").asString()).isEqualTo("ON_TRACK");
        assertOneAnswer(Phase.MOBILISATION);

        clock.advance(Duration.ofDays(60));

        PhasePace pace = Objects.requireNonNull(outlook().pace());
        assertThat(List.of(pace.done(), pace.elapsed(), pace.planned())).containsExactly(2, 60, 60);
        assertThat(pace.mostDays()).isGreaterThanOrEqualTo(30 * (pace.total() - 2));
        assertOneAnswer(Phase.MOBILISATION);
        assertThat(text(team.home())).contains("Con 2 de %d pasos hechos en 60 días".formatted(pace.total()));
        assertThat(text("/reports?q=" + reference())).contains("Lanzamientos que se esperan tarde");

        clock.advance(Duration.ofDays(29));
        assertThat(schedule().path("level").asString()).isEqualTo("AT_RISK");
        assertThat(schedule().path("reasons").toString())
                .contains("No se espera el cierre de la movilización antes del");
    }

    @Test
    void aLaunchWithADayOfItsOwnMovesOnlyIfTheThirdMilestonePassesIt() {
        clock.advance(Duration.ofDays(90));
        LocalDate third = day(initiative().at("/milestones/2/forecast/latest"));
        String plan = "POST /api" + team.home() + "/plan/launch";

        api.call(200, director, plan, Map.of("planned", third.plusDays(5).toString()));
        assertThat(outlook().launch().forecast()).isEqualTo(DayRange.of(third.plusDays(5)));
        api.call(200, director, plan, Map.of("planned", third.minusDays(5).toString()));
        assertThat(outlook().launch().forecast()).isEqualTo(new DayRange(third.minusDays(5), third));
        assertThat(api.page(creation.chair(stage), "/cockpit?q=" + reference())).contains("Al equipo de la iniciativa");
    }

    @Test
    void aHoldDoesNotCountForThePaceAndAWrittenStepDoes() {
        UUID colleague = creation.member(stage, "PROFESSIONAL");
        LocalDate target = calendar.today().plusDays(12);
        team.assign(204, director, "formulate-hypothesis", colleague, target);
        assertThat(day(timeline().at("/waitingFor/0/due"))).isEqualTo(target);
        assertThat(day(api.get(director, "/api/tasks?initiative=" + stage.initiative())
                        .at("/items/0/due")))
                .isEqualTo(target);
        LocalDate milestone = day(initiative().at("/milestones/0/planned"));
        assertThat(api.get(director, "/api/calendar?from=%s&to=%s".formatted(milestone, milestone))
                        .findValuesAsString("kind"))
                .containsExactly("MILESTONE");
        assertThat(text("/cockpit?q=" + reference())).contains("hasta el " + dates.day(target));
        assertThat(team.phase(Phase.MOBILISATION).at("/steps/0/target").asString())
                .isEqualTo(target.toString());
        api.call(
                200,
                colleague,
                "POST /api/todos/"
                        + api.get(colleague, "/api" + team.home() + "/todos")
                                .at("/items/0/id")
                                .asString() + "/complete",
                null);

        clock.advance(Duration.ofDays(10));
        api.call(200, director, "POST /api" + team.home() + "/hold", Map.of("grounds", "Cambio de gobierno"));
        assertThat(initiative().at("/launch/forecast").isNull()).isTrue();
        clock.advance(Duration.ofDays(100));
        api.call(200, director, "POST /api" + team.home() + "/resume", Map.of("grounds", "Sigue"));

        PhasePace pace = Objects.requireNonNull(outlook().pace());
        assertThat(List.of(pace.done(), pace.written(), pace.elapsed())).containsExactly(0, 1, 10);
        assertThat(pace.planned()).as("the hold has moved the plan").isBetween(55, 65);
    }

    @Test
    void theLaunchIsDueThirtyDaysAfterTheThirdApprovalAndMovesTheLastMilestone() throws IOException {
        assertThat(launchDay()).isEqualTo(calendar.today().plusDays(210));
        creation.completeAllSteps(stage);
        assertOneAnswer(Phase.MOBILISATION);
        creation.council(stage, Vote.APPROVE);
        for (int phase = 0; phase < 2; phase++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        LocalDate derived = calendar.today().plusDays(30);
        assertThat(launchDay()).isEqualTo(derived);
        assertThat(launchTaskDue()).isEqualTo(derived);
        assertOneAnswer(Phase.IMPLEMENTATION);
        LocalDate last = day(initiative().at("/milestones/3/forecast/latest"));

        String plan = "POST /api" + team.home() + "/plan/launch";
        api.call(
                422,
                director,
                plan,
                Map.of("planned", calendar.today().minusDays(1).toString()));
        api.call(403, creation.member(stage, "PROFESSIONAL"), plan, Map.of());
        api.call(200, director, plan, Map.of("planned", derived.plusDays(20).toString()));
        assertThat(launchTaskDue()).isEqualTo(derived.plusDays(20));
        assertThat(day(initiative().at("/milestones/3/forecast/latest"))).isEqualTo(last.plusDays(20));
        assertOneAnswer(Phase.IMPLEMENTATION);
        api.call(200, director, plan, Map.of());
        assertThat(launchTaskDue()).isEqualTo(derived);

        creation.workOn(stage, "record-launch");
        assertThat(initiative().at("/launch/held").isString()).isTrue();
        assertThat(api.get(director, "/api/tasks?initiative=" + stage.initiative())
                        .findValues("due"))
                .map(this::day)
                .contains(day(initiative().at("/milestones/3/planned")));
        api.call(409, director, plan, Map.of());
        assertThat(records.compare())
                .filteredOn(it -> it.stream().endsWith(stage.initiative().toString()))
                .isEmpty();
    }

    private void assertOneAnswer(Phase next) throws IOException {
        JsonNode initiative = initiative();
        JsonNode milestone = initiative.path("milestones").path(next.ordinal());
        JsonNode line = timeline();
        LocalDate earliest = day(milestone.at("/forecast/earliest"));
        LocalDate middle =
                earliest.plusDays(ChronoUnit.DAYS.between(earliest, day(milestone.at("/forecast/latest"))) / 2);
        assertThat(line.path("launch")).isEqualTo(initiative.path("launch"));
        assertThat(line.findValues("forecast")).containsExactlyInAnyOrderElementsOf(initiative.findValues("forecast"));
        assertThat(day(line.path("milestones").path(next.ordinal()).path("expected")))
                .isEqualTo(middle);
        assertThat(api.get(creation.chair(stage), "/api" + team.home()).findValues("forecast"))
                .isEqualTo(initiative.findValues("forecast"));

        String list = text("/initiatives?q=" + reference());
        String timeline = text("/cockpit?q=" + reference());
        String overview = text(team.home());
        assertThat(List.of(list, timeline, overview))
                .allSatisfy(it -> assertThat(it).contains(said(initiative.path("launch"))));
        assertThat(List.of(timeline, overview)).allSatisfy(it -> assertThat(it).contains(said(milestone)));
        assertThat(timeline).contains("Hito " + next.number() + " · prevista");
        if (initiative.path("phase").asString().equals(next.name())) {
            String steps = team.count(next).replace("/", " de ") + " pasos";
            assertThat(List.of(list, timeline, overview))
                    .allSatisfy(it -> assertThat(it).contains(steps).contains(said(milestone)));
        }
        LocalDate launch = launchDay();
        assertThat(api.get(director, "/api/calendar?from=%s&to=%s".formatted(launch, launch))
                        .path("items"))
                .anyMatch(it -> it.path("kind").asString().equals("LAUNCH")
                        && it.path("path").asString().equals(team.home()));
        byte[] report =
                Answer.bytes(mvc, 200, get("/cockpit/report?q=" + reference()).with(as.visitor(director)));
        assertThat(DownloadedText.of(report).replaceAll("[\\s\\h]+", " ")).contains(dates.day(middle));
    }

    /** The planned day and the range, as pages write them. */
    private String[] said(JsonNode dated) {
        LocalDate earliest = day(dated.at("/forecast/earliest"));
        LocalDate latest = day(dated.at("/forecast/latest"));
        String from = earliest.equals(latest) ? "" : dates.day(earliest).replace(" " + latest.getYear(), "") + " – ";
        return new String[] {"prevista " + dates.day(day(dated.path("planned"))), "estimada " + from + dates.day(latest)
        };
    }

    private Outlook outlook() {
        return outlooks.of(creation.initiative(stage));
    }

    private JsonNode schedule() {
        return timeline().at("/health/dimensions/0");
    }

    private JsonNode initiative() {
        return api.get(director, "/api" + team.home());
    }

    private JsonNode timeline() {
        return api.get(director, "/api/portfolio?q=" + reference()).at("/items/0");
    }

    private String reference() {
        return creation.initiative(stage).reference();
    }

    private LocalDate launchDay() {
        return day(initiative().at("/launch/planned"));
    }

    private LocalDate launchTaskDue() {
        return api.get(director, "/api/tasks?initiative=" + stage.initiative())
                .path("items")
                .valueStream()
                .filter(it -> it.toString().contains("Registrar el lanzamiento"))
                .map(it -> day(it.path("due")))
                .findFirst()
                .orElseThrow();
    }

    private LocalDate day(JsonNode value) {
        String text = value.asString();
        return text.contains("T") ? calendar.dayOf(OffsetDateTime.parse(text).toInstant()) : LocalDate.parse(text);
    }

    private String text(String path) {
        return HtmlUtils.htmlUnescape(api.page(director, path).replaceAll("<[^>]*>", " "))
                .replaceAll("\\s+", " ");
    }
}
