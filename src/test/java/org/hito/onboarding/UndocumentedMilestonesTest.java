package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationScene.Stage;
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

    private ArrivalScene scene;
    private LocalDate day;

    @BeforeEach
    void aDirectorWithACouncil() {
        scene = new ArrivalScene(context);
        day = LocalDate.of(scene.today.getYear() - 1, 2, 16);
    }

    @AfterEach
    void restoreTheCouncil() {
        scene.close();
    }

    @Test
    void anOperatingClusterArrivesWithItsFourthMilestoneAlone() {
        Stage stage = arrive();
        String home = "/initiatives/" + stage.initiative();

        for (String path : List.of("", "/arrival")) {
            assertThat(scene.get(stage, path).findValuesAsString("undocumented"))
                    .containsExactly("true", "true", "true", "false");
            assertThat(scene.money.page(home + path)).contains("sin documentar");
        }
        assertThat(scene.get(stage, "/arrival").findValuesAsString("decided")).containsOnly(day.toString());
        assertThat(scene.money.page(home + "/history"))
                .contains("no está documentado")
                .doesNotContain("??");
        assertThat(scene.creation.openRound(stage).item().text()).contains("sin documentar");
        assertThat(scene.differences()).isEmpty();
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
            scene.money.post(
                    200, "/api/initiatives/" + stage.initiative() + "/arrival/correction", Map.of("data", data));

            assertThat(List.of("", "/arrival"))
                    .extracting(it -> scene.get(stage, it)
                            .at("/milestones/0/undocumented")
                            .asBoolean())
                    .containsOnly(undocumented);
            assertThat(scene.differences()).isEmpty();
        }
    }

    @Test
    void aRecusedMemberDoesNotReadWhyACorrectionRecalledTheVote() {
        Stage stage = arrive();
        UUID member = scene.creation.chair(stage);
        String home = "/initiatives/" + stage.initiative();
        String reason = "Faltaba revisar un acta";
        scene.api.call(
                200,
                member,
                "POST /api/rounds/" + scene.creation.openRound(stage).id() + "/recusals",
                Map.of("grounds", "Tengo un interés"));

        scene.money.post(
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

        assertThat(scene.money.page(home + "/history")).contains(reason);
        assertThat(Answer.of(
                        scene.api.mvc(),
                        200,
                        MockMvcRequestBuilders.get(home + "/history")
                                .with(scene.api.as().visitor(member))))
                .doesNotContain(reason, "{grounds}");
    }

    @Test
    void theFourthMilestoneAndThoseOfEarlierPhasesStayRequired() {
        assertThat(preview("OPERATING", "").path("faults")).hasSize(1);
        assertThat(preview("IMPLEMENTATION", "").path("faults").toString()).contains("Hito 1");
    }

    private Stage arrive() {
        return scene.stage(TestWorkbook.confirm(scene.api, 201, scene.director, preview("OPERATING", day)));
    }

    private JsonNode preview(String phase, Object decided) {
        return scene.operating()
                .sheet(
                        "Iniciativa",
                        "phase;name;opportunity;economicActivity;activityName;scope;territory;objectives;decidedM4;decidedByM4")
                .row(
                        "Iniciativa",
                        phase,
                        "Cluster " + scene.mark,
                        "Crece la compra de café especial.",
                        "0123",
                        "Cultivo de café",
                        "REGIONAL",
                        "La región",
                        "LOCAL_VALUE",
                        decided,
                        "Junta")
                .upload(scene.api, scene.director, "");
    }
}
