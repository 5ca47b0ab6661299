package org.hito.onboarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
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
        try (InitiativeImportFixture fixture = new InitiativeImportFixture(context)) {
            Stage stage = fixture.stage(TestWorkbook.confirm(
                    fixture.api,
                    201,
                    fixture.director,
                    inPhase(fixture, phase, passed).upload(fixture.api, fixture.director, "")));
            fixture.creation.council(stage, Vote.APPROVE);
            String home = "/initiatives/" + stage.initiative();
            String file = fixture.creation.upload(stage);
            assertThat(fixture.money.page(home + "/arrival")).contains(home + "/arrival/study");
            Map<String, Object> study = new HashMap<>(Map.of(
                    "lastStep",
                    "UserTask_SubmitMilestone",
                    "study",
                    "Estudio de 2020",
                    "finishedOn",
                    fixture.today.minusYears(1),
                    "files",
                    List.of(file)));
            fixture.money.submit(422, "/api" + home + "/arrival/study", study);

            study.put("lastStep", last);
            fixture.money.submit(200, "/api" + home + "/arrival/study", study);

            assertThat(fixture.creation.openSteps(stage)).containsExactly(next);
            assertThat(fixture.money.page(home + "/arrival")).doesNotContain(home + "/arrival/study");
            assertThat(fixture.money.page(home + "/dossier?phase=" + phase)).contains("Estudio de 2020");
            fixture.creation.completeAllSteps(stage);
            UUID chair = fixture.creation.chair(stage);
            assertThat(fixture.api.page(chair, home + "/dossier?round=1&phase=" + phase))
                    .contains("Estudio de 2020", file, shown)
                    .doesNotContain("??");
            fixture.api.page(chair, "/documents/" + file);
            assertThat(fixture.differences()).isEmpty();
        }
    }

    private static TestWorkbook inPhase(InitiativeImportFixture fixture, String phase, int passed) {
        TestWorkbook workbook = fixture.operating().sheet("Iniciativa", "Pregunta;Respuesta");
        Map<String, Object> answers = new HashMap<>(Map.of(
                "phase",
                phase,
                "name",
                "Cluster " + fixture.mark,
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
                        fixture.today.minusYears(5 - milestone).toString());
                answers.put("decidedByM" + milestone, "Junta");
            } else {
                answers.put(
                        "plannedM" + milestone,
                        fixture.today.plusYears(milestone).toString());
            }
        }
        answers.forEach((question, answer) -> workbook.row("Iniciativa", question, answer));
        return workbook;
    }
}
