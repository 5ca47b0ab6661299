package org.hito.firms.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.PausedJobs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** A task to confirm a firm's attendance by phone ends when the answer no longer matters. */
@HitoTest
class AttendanceCallsTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    ParticipantRegister register;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    PausedJobs jobs;

    private Api api;
    private Stage stage;
    private UUID maker;
    private UUID shop;
    private UUID event;

    @BeforeEach
    void conveneForTodayAndTomorrow() {
        api = new Api(mvc, as);
        stage = creation.registered();
        maker = firm("Telares");
        shop = firm("Almacenes");
        Map<String, Object> fair = fair(0);
        fair.putAll(Map.of("kind", "FAIR", "guests", "ALL"));
        event = UUID.fromString(post(201, "/initiatives/" + stage.initiative() + "/encounters", Map.of("data", fair))
                .path("id")
                .asString());
        creation.workOn(stage, "plan-meetings");
    }

    @Test
    void aCheckInEndsTheCallToThatFirmOnly() {
        post(
                200,
                "/encounters/" + event + "/guests",
                Map.of("marks", List.of(Map.of("firm", maker, "came", true), Map.of("firm", shop, "came", false))));

        assertThat(calls()).containsExactly("Almacenes");
    }

    @Test
    void anImportedCheckInEndsTheCallToo(@Autowired ImportedGuests imported, @Autowired FirmEventTable table) {
        creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> imported.checkIn(table.lock(event), List.of(shop))));

        assertThat(calls()).containsExactly("Telares");
    }

    @Test
    void theCallsEndAfterTheLastDayAndNoLongerPutTheScheduleAtRisk() {
        pass(1);
        assertThat(calls()).containsExactlyInAnyOrder("Telares", "Almacenes");

        clock.moveTo(clock.instant().plus(Duration.ofDays(1)));
        assertThat(schedule()).isEqualTo("AT_RISK");
        pass(0);

        assertThat(calls()).isEmpty();
        assertThat(schedule()).isEqualTo("ON_TRACK");
        assertThat(creation.openSteps(stage)).contains("conclude-encounter");
    }

    @Test
    void theCallsOfAnInitiativeOnHoldEndAfterItResumes() {
        post(200, "/initiatives/" + stage.initiative() + "/hold", Map.of("grounds", "Falta el presupuesto"));
        pass(2);
        post(200, "/initiatives/" + stage.initiative() + "/resume", Map.of("grounds", "Ya hay presupuesto"));
        pass(0);

        assertThat(calls()).isEmpty();
        assertThat(creation.openSteps(stage)).contains("conclude-encounter");
    }

    @Test
    void anEventThatIsPostponedAfterItsDaysIsAnnouncedAgain() {
        pass(2);
        assertThat(calls()).isEmpty();
        Map<String, Object> later = fair(10);
        later.put("grounds", "Se aplazó por el paro");

        post(200, "/encounters/" + event + "/changes", Map.of("data", later));
        pass(0);

        assertThat(calls()).containsExactlyInAnyOrder("Telares", "Almacenes");
    }

    private void pass(int days) {
        clock.moveTo(clock.instant().plus(Duration.ofDays(days)));
        jobs.run("AttendanceCalls.endObsolete");
    }

    /** The first word of each firm that is still to be called. */
    private List<String> calls() {
        return creation.open(stage).stream()
                .filter(it -> it.definition().equals("answer-invitation"))
                .map(it -> it.about().split(" ", 2)[0])
                .toList();
    }

    private String schedule() {
        return api.get(stage.director(), "/api/initiatives/" + stage.initiative() + "/status")
                .at("/dimensions/0/level")
                .asString();
    }

    private Map<String, Object> fair(int inDays) {
        LocalDate first = calendar.today().plusDays(inDays);
        return new HashMap<>(Map.of(
                "name",
                "Feria textil",
                "purpose",
                "Vender",
                "firstDay",
                first.toString(),
                "lastDay",
                first.plusDays(1).toString(),
                "place",
                "Plaza Mayor",
                "agenda",
                "8:00 Registro"));
    }

    private UUID firm(String word) {
        String name = word + " " + UUID.randomUUID();
        return creation.inTransaction(() -> {
            register.register(stage.initiative(), List.of(OrganisationFacts.named(name, ActorKind.FIRM)));
            return register.resolve(stage.initiative(), name).orElseThrow();
        });
    }

    private JsonNode post(int status, String path, Object body) {
        return api.call(status, stage.director(), "POST /api" + path, body);
    }
}
