package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationScene.Stage;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/**
 * Checks that an initiative imported in the middle of a creation phase continues at the right task. An uploaded study
 * stands in for the steps that were finished outside Hito.
 */
@HitoTest
class HalfFinishedPhaseTest {

    @Autowired
    ApplicationContext context;

    @ParameterizedTest
    @CsvSource({
        "0, MOBILISATION, UserTask_AssessEnvironment, identify-actors, no se calificaron en Hito",
        "1, STRATEGY, UserTask_ValidateActivity, map-cluster, Consta en el estudio",
        "2, STRUCTURING, UserTask_PlanActions, justify-gaps, solo cuenta lo que se registró aquí"
    })
    void theStudyReachesTheCouncilInPlaceOfTheFinishedSteps(
            int passed, String phase, String last, String next, String shown) {
        try (ArrivalScene scene = new ArrivalScene(context)) {
            Stage stage = scene.stage(TestWorkbook.confirm(
                    scene.api,
                    201,
                    scene.director,
                    inPhase(scene, phase, passed).upload(scene.api, scene.director, "")));
            scene.creation.council(stage, Vote.APPROVE);
            String home = "/initiatives/" + stage.initiative();
            String file = scene.creation.upload(stage);
            assertThat(scene.money.page(home + "/arrival")).contains(home + "/arrival/study");
            Map<String, Object> study = new HashMap<>(Map.of(
                    "lastStep",
                    "UserTask_SubmitMilestone",
                    "study",
                    "Estudio de 2020",
                    "finishedOn",
                    scene.today.minusYears(1),
                    "files",
                    List.of(file)));
            scene.money.submit(422, "/api" + home + "/arrival/study", study);

            study.put("lastStep", last);
            scene.money.submit(200, "/api" + home + "/arrival/study", study);

            assertThat(scene.creation.waiting(stage)).containsExactly(next);
            assertThat(scene.money.page(home + "/arrival")).doesNotContain(home + "/arrival/study");
            assertThat(scene.money.page(home + "/dossier?phase=" + phase)).contains("Estudio de 2020");
            scene.creation.workUntilNothingWaits(stage);
            UUID chair = scene.creation.chair(stage);
            assertThat(scene.api.page(chair, home + "/dossier?round=1&phase=" + phase))
                    .contains("Estudio de 2020", file, shown)
                    .doesNotContain("??");
            scene.api.page(chair, "/documents/" + file);
            assertThat(scene.differences()).isEmpty();
        }
    }

    private static TestWorkbook inPhase(ArrivalScene scene, String phase, int passed) {
        TestWorkbook workbook = scene.operating().sheet("Iniciativa", "Pregunta;Respuesta");
        Map<String, Object> answers = new HashMap<>(Map.of(
                "phase",
                phase,
                "name",
                "Cluster " + scene.mark,
                "opportunity",
                "Crece la demanda.",
                "economicActivity",
                "0123",
                "activityName",
                "Café",
                "scope",
                "REGIONAL",
                "territory",
                "La región",
                "objectives",
                "LOCAL_VALUE"));
        for (int milestone = 1; milestone <= 4; milestone++) {
            if (milestone <= passed) {
                answers.put(
                        "decidedM" + milestone,
                        scene.today.minusYears(5 - milestone).toString());
                answers.put("decidedByM" + milestone, "Junta");
            } else {
                answers.put(
                        "plannedM" + milestone, scene.today.plusYears(milestone).toString());
            }
        }
        answers.forEach((question, answer) -> workbook.row("Iniciativa", question, answer));
        return workbook;
    }
}
