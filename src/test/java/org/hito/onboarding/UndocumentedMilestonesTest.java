package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

@HitoTest
@AtDepth(Depth.CI)
class UndocumentedMilestonesTest {

    @Autowired
    ApplicationContext context;

    private InitiativeImportFixture fixture;
    private LocalDate day;

    @BeforeEach
    void aDirectorWithACouncil() {
        fixture = new InitiativeImportFixture(context);
        day = LocalDate.of(fixture.today.getYear() - 1, 2, 16);
    }

    @AfterEach
    void restoreTheCouncil() {
        fixture.close();
    }

    @Test
    void anOperatingClusterArrivesWithItsFourthMilestoneAlone() {
        Stage stage = arrive();
        String home = "/initiatives/" + stage.initiative();

        for (String path : List.of("", "/arrival")) {
            assertThat(fixture.get(stage, path).findValuesAsString("undocumented"))
                    .containsExactly("true", "true", "true", "false");
            assertThat(fixture.money.page(home + path)).contains("sin documentar");
        }
        assertThat(fixture.get(stage, "/arrival").findValues("decided"))
                .extracting(it -> it.stringValue(null))
                .containsExactly(null, null, null, day.toString());
        for (String field : List.of("planned", "firstPlanned", "decided")) {
            assertThat(fixture.get(stage, "").path("milestones").findValues(field))
                    .extracting(it -> it.isNull())
                    .containsExactly(true, true, true, false);
        }
        assertThat(fixture.money
                        .get("/api/tables/milestones.json?initiative=" + stage.initiative())
                        .findValues("decidedAt"))
                .extracting(it -> it.isNull())
                .containsExactlyInAnyOrder(true, true, true, false);
        assertThat(fixture.money.page(home + "/history"))
                .contains("no está documentado")
                .doesNotContain("??");
        assertThat(fixture.creation.openRound(stage).item().text()).contains("sin documentar");
        assertThat(fixture.differences()).isEmpty();
    }

    @Test
    void aCorrectionDocumentsThemAndCanBeTakenBack() {
        Stage stage = arrive();
        Map<String, Object> data = new HashMap<>(
                Map.of("phase", "OPERATING", "launchedOn", day.toString(), "grounds", "Se revisaron las actas"));
        for (int number = 1; number <= 4; number++) {
            data.put("decidedM" + number, day.minusMonths(4 - number).toString());
            data.put("decidedByM" + number, "Junta");
        }

        for (boolean undocumented : List.of(false, true)) {
            data.put("undocumented", undocumented);
            data.keySet().removeIf(it -> undocumented && it.matches(".*M[123]|launchedOn"));
            fixture.money.post(
                    200, "/api/initiatives/" + stage.initiative() + "/arrival/correction", Map.of("data", data));

            assertThat(List.of("", "/arrival"))
                    .extracting(it -> fixture.get(stage, it)
                            .at("/milestones/0/undocumented")
                            .asBoolean())
                    .containsOnly(undocumented);
            assertThat(fixture.differences()).isEmpty();
        }
    }

    @Test
    void aRecusedMemberDoesNotReadWhyACorrectionRecalledTheVote() {
        Stage stage = arrive();
        UUID member = fixture.creation.chair(stage);
        String home = "/initiatives/" + stage.initiative();
        String reason = "Faltaba revisar un acta";
        fixture.api.call(
                200,
                member,
                "POST /api/rounds/" + fixture.creation.openRound(stage).id() + "/recusals",
                Map.of("grounds", "Tengo un interés"));

        fixture.money.post(
                200,
                "/api" + home + "/arrival/correction",
                Map.of(
                        "data",
                        Map.of(
                                "phase",
                                "OPERATING",
                                "undocumented",
                                true,
                                "decidedM4",
                                day.minusDays(1),
                                "decidedByM4",
                                "Junta",
                                "grounds",
                                reason)));

        assertThat(fixture.money.page(home + "/history")).contains(reason);
        assertThat(Answer.of(
                        fixture.api.mvc(),
                        200,
                        MockMvcRequestBuilders.get(home + "/history")
                                .with(fixture.api.as().visitor(member))))
                .doesNotContain(reason, "{grounds}");
    }

    @Test
    void theFourthMilestoneAndThoseOfEarlierPhasesStayRequired() {
        assertThat(preview("OPERATING", "").path("faults")).hasSize(1);
        assertThat(preview("IMPLEMENTATION", "").path("faults").toString()).contains("Hito 1");
    }

    private Stage arrive() {
        return fixture.stage(TestWorkbook.confirm(fixture.api, 201, fixture.director, preview("OPERATING", day)));
    }

    private JsonNode preview(String phase, Object decided) {
        return fixture.operating()
                .sheet(
                        "Iniciativa",
                        "phase;name;opportunity;economicActivity;activityName;scope;territory;objectives;decidedM4;decidedByM4")
                .row(
                        "Iniciativa",
                        phase,
                        "Cluster " + fixture.mark,
                        "Crece la compra de café especial.",
                        "0123",
                        "Cultivo de café",
                        "REGIONAL",
                        "La región",
                        "LOCAL_VALUE",
                        decided,
                        "Junta")
                .upload(fixture.api, fixture.director, "");
    }
}
