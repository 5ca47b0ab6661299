package org.hito.creation.phase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.hito.command.Commands;
import org.hito.command.ReasonAndDateRequest;
import org.hito.command.Target;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.pending.InAppNotifications;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that one rule governs milestone dates, whether they are set, moved, missed or extended by a hold. */
@HitoTest
class MilestoneDatesTest {

    private static final LocalDate M1 = LocalDate.of(2031, 2, 3);
    private static final List<LocalDate> PLAN =
            List.of(M1, LocalDate.of(2031, 4, 1), LocalDate.of(2031, 7, 1), LocalDate.of(2031, 10, 1));

    @Autowired
    CreationFixture fixture;

    @Autowired
    NotifyDelay notifyDelay;

    @Autowired
    Commands commands;

    @Autowired
    InAppNotifications inAppNotifications;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void aDateThatWouldReorderMilestonesIsRejected() {
        Stage stage = planned();

        assertThat(refused(stage, "\"phase\":\"STRATEGY\",\"planned\":\"2031-07-02\""))
                .containsExactly("planned max");
        assertThat(refused(stage, "\"phase\":\"STRATEGY\",\"planned\":\"2031-02-02\""))
                .containsExactly("planned min");
        assertThat(refused(stage, "\"phase\":\"STRATEGY\",\"planned\":\"2031-02-02\",\"following\":true"))
                .containsExactly("planned min");
        assertThat(days(stage)).isEqualTo(PLAN);
    }

    @Test
    void thePreviewListsMovedMilestonesWithoutChangingThePlan() {
        Stage stage = planned();
        String change =
                "{\"phase\":\"STRATEGY\",\"planned\":\"2031-07-02\",\"following\":true,\"grounds\":\"Más estudios\"}";

        String told = api(stage, 200, "/plan/preview", change);

        assertThat(JsonPath.<List<String>>read(told, "$.moves[*].what")).containsExactly("M2", "M3", "M4");
        assertThat(days(stage)).isEqualTo(PLAN);
        String changed = api(stage, 200, "/plan", change);
        assertThat(JsonPath.<List<String>>read(changed, "$.milestones[1:].planned"))
                .isEqualTo(JsonPath.read(told, "$.moves[*].to"));
        assertThat(JsonPath.<List<String>>read(changed, "$.milestones[*].firstPlanned"))
                .as("the first plan stays in sight")
                .doesNotContain("2031-07-02");
        assertThat(page(stage)).contains("2 jul 2031", "1 abr 2031", "director");
    }

    @Test
    void simulatingALongerPhaseStillShowsTheCurrentPlannedDates() {
        Stage stage = planned();

        String page = Answer.of(
                mvc,
                200,
                get("/initiatives/" + stage.initiative() + "/plan?days=15").with(as.visitor(stage.director())));

        assertThat(page).contains("previsto para el 1 oct 2031", "+15").doesNotContain("previsto para el 22 oct 2031");
    }

    @Test
    void aSimulationAcceptsAnyPositiveDaysAndShowsTheExistingDelaySeparately() {
        Stage stage = fixture.registered();

        for (int days : List.of(1, 7, 400)) {
            String page = simulated(stage, String.valueOf(days));
            assertThat(figure(page, "added")).isEqualTo(days);
            int forecast = page.contains("delay-forecast") ? figure(page, "forecast") : 0;
            assertThat(figure(page, "total")).isEqualTo(figure(page, "existing") + forecast + days);
        }
        for (String wrong : List.of("", "-3", "1,5", "99999999999")) {
            assertThat(simulated(stage, wrong)).contains("plan-days-error").doesNotContain("delay-added");
        }
    }

    private String simulated(Stage stage, String days) {
        return Answer.of(
                mvc,
                200,
                get("/initiatives/" + stage.initiative() + "/plan")
                        .param("days", days)
                        .with(as.visitor(stage.director())));
    }

    private static int figure(String page, String name) {
        return Pattern.compile("id=\"delay-" + name + "\">([^<]+)")
                .matcher(page)
                .results()
                .map(it -> Integer.parseInt(it.group(1)))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aDelayNotificationIsRemovedWhenTheDateIsMoved() {
        Stage stage = delayed();

        move(stage, Phase.MOBILISATION, M1.plusDays(1));

        assertThat(delays(stage)).isZero();
    }

    @Test
    void ordinaryNotificationsExpireButDelayNotificationsDoNot() {
        Stage stage = delayed();
        fixture.as(stage.director(), () -> {
            inAppNotifications.put(
                    List.of(InAppNotifications.key("director", stage.initiative())),
                    "results.baseline-change-adopted",
                    Map.of("indicator", "Empleo"),
                    stage.initiative());
            return stage;
        });
        assertThat(events(stage)).containsExactlyInAnyOrder("initiative.delayed", "results.baseline-change-adopted");

        clock.advance(Duration.ofDays(31));

        assertThat(events(stage)).containsExactly("initiative.delayed");
    }

    @Test
    void anApprovedMilestoneShowsWhetherItMetTheRescheduledDate() {
        Stage stage = planned();
        assertThat(approved(stage, M1.minusDays(1))).contains("a tiempo según la fecha reprogramada, no la inicial");
        assertThat(approved(stage, M1.plusDays(20))).contains("después de lo previsto");
    }

    /** Marks the first milestone as approved on that day, and returns the page. */
    private String approved(Stage stage, LocalDate day) {
        jdbc.sql(
                        "UPDATE initiative_milestone SET status = 'APPROVED', decided = ? WHERE initiative = ? AND position = 0")
                .params(java.sql.Timestamp.valueOf(day.atTime(15, 0)), stage.initiative())
                .update();
        return page(stage);
    }

    private List<String> events(Stage stage) {
        return fixture.as(stage.director(), () -> inAppNotifications.mine(20)).stream()
                .map(InAppNotifications.InAppNotification::event)
                .toList();
    }

    @Test
    void aDelayNotificationIsRemovedWhenTheMilestoneIsSubmitted() {
        Stage stage = delayed();

        fixture.completeAllSteps(stage);

        assertThat(fixture.auditEvents(stage)).contains("initiative.milestone-submitted");
        assertThat(delays(stage)).isZero();
    }

    @Test
    void anInitiativeOnHoldIsNotLateAndItsDatesShiftOnResuming() {
        Stage stage = planned();
        clock.moveTo(M1.minusDays(10).atStartOfDay(java.time.ZoneOffset.UTC).toInstant());
        fixture.as(stage.director(), () -> {
            commands.run(
                    HoldInitiative.class,
                    Target.of(stage.initiative()),
                    ReasonAndDateRequest.of("Se espera a un socio", null));
            return stage;
        });
        clock.advance(Duration.ofDays(30));

        Initiative resting = fixture.initiative(stage);
        assertThat(resting.late(M1.plusDays(20))).isFalse();
        assertThat(page(stage)).doesNotContain("Con retraso");

        fixture.as(stage.director(), () -> {
            commands.run(
                    ResumeInitiative.class,
                    Target.of(stage.initiative()),
                    ReasonAndDateRequest.of("El socio decidió", null));
            return stage;
        });
        assertThat(fixture.initiative(stage).late(M1.plusDays(20))).isFalse();
        assertThat(days(stage)).isNotEmpty().isSorted().doesNotContainAnyElementsOf(PLAN);
    }

    /** Creates a planned initiative whose director and chair have been notified that the first milestone is late. */
    private Stage delayed() {
        Stage stage = planned();
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    notifyDelay.execute(stage.initiative(), Phase.MOBILISATION);
                    return stage;
                }));
        assertThat(delays(stage)).isEqualTo(1);
        return stage;
    }

    /** An initiative whose milestones are planned as above. */
    private Stage planned() {
        Stage stage = fixture.registered();
        for (int i = PLAN.size() - 1; i >= 0; i--) {
            move(stage, Phase.values()[i], PLAN.get(i));
        }
        return stage;
    }

    private void move(Stage stage, Phase phase, LocalDate day) {
        fixture.as(stage.director(), () -> {
            commands.run(
                    ReplanMilestone.class,
                    Target.of(stage.initiative()),
                    new ReplanMilestoneRequest(phase.name(), day.toString(), "Otro plan", false, null));
            return stage;
        });
    }

    private List<LocalDate> days(Stage stage) {
        return fixture.initiative(stage).milestones().stream()
                .map(it -> it.planned())
                .toList();
    }

    private long delays(Stage stage) {
        return fixture.as(stage.director(), () -> inAppNotifications.mine(20)).stream()
                .filter(it -> it.event().equals("initiative.delayed"))
                .count();
    }

    private List<String> refused(Stage stage, String change) {
        String answer = api(stage, 422, "/plan", "{" + change + ",\"grounds\":\"Otro plan\"}");
        return JsonPath.<List<java.util.Map<String, String>>>read(answer, "$.errors").stream()
                .map(it -> it.get("field") + " " + it.get("code"))
                .toList();
    }

    private String api(Stage stage, int status, String act, String body) {
        return Answer.of(
                mvc,
                status,
                post("/api/initiatives/" + stage.initiative() + act).with(as.person(stage.director())),
                body);
    }

    private String page(Stage stage) {
        return Answer.of(mvc, 200, get("/initiatives/" + stage.initiative()).with(as.visitor(stage.director())));
    }
}
