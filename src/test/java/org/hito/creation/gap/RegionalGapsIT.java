package org.hito.creation.gap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.gap.PhaseClient.JUSTIFICATION;

import java.util.Map;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.MessageSource;

/** Gaps in a chamber's phase I, which has a parallel step, and added steps on both sides of the justification. */
@AtDepth(Depth.CI)
class RegionalGapsIT extends ReleaseTestBase {

    private static final String DIRECTOR = "camunda:candidateGroups=\"director\"";
    private static final String TABLE = "bpmn/creation/phase-readiness.dmn";

    @Autowired
    MessageSource messages;

    /** Keeps the release between tests, because each activation takes seconds. */
    @Override
    @BeforeEach
    protected void restoreStandardRelease() {
        if (releases.active().isStandard()) {
            Map<String, String> files = new ChangedProcess("creation/phase-mobilisation")
                    .beside("UserTask_FormulateHypothesis", "UserTask_IdentifyActors", "survey", DIRECTOR)
                    .step("ServiceTask_CheckMobilisation", "legal", DIRECTOR)
                    .step("UserTask_JustifyGaps", "endorsement", DIRECTOR)
                    .files();
            files.put(TABLE, shipped(TABLE).replace("&gt;= 4<", "&gt;= 1<").replace("&lt; 4<", "&lt; 1<"));
            activate(files);
        }
    }

    @ParameterizedTest
    @MethodSource("org.hito.creation.gap.GapHistory#seeds")
    void theJustificationFollowsTheGaps(int seed) {
        new GapHistory(client(creation.registered()), messages, seed).play();
    }

    @Test
    void aGapThatOpensDuringAnAddedStepIsJustifiedAfterIt() {
        Stage stage = creation.registered();
        PhaseClient client = client(stage);
        creation.workUntil(stage, "endorsement");

        client.correct(GapRules.ENVIRONMENT, it -> it.put("politicalWill", "LOW"));
        assertThat(client.openSteps()).containsExactly("endorsement");

        creation.work(stage);
        assertThat(client.openSteps()).containsExactly(JUSTIFICATION);
    }

    @Test
    void thePageFollowsTheChambersTable() {
        Stage stage = creation.registered();
        PhaseClient client = client(stage);
        creation.workUntil(stage, "identify-actors");
        creation.workOn(stage, "identify-actors", data -> GapRules.addActor(data, "FIRM"));
        creation.workUntil(stage, "convene-actors");

        assertThat(client.get(client.path() + "/phases/STRUCTURING").path("checks"))
                .as("one kind of member is enough here")
                .filteredOn(it -> it.path("text").asString().contains("tipos de miembro"))
                .extracting(it -> it.path("state").asString())
                .containsExactly("MET");
    }

    private PhaseClient client(Stage stage) {
        return new PhaseClient(
                new Api(mvc, as),
                stage.director(),
                stage.initiative(),
                Phase.MOBILISATION,
                creation.upload(stage),
                clock);
    }
}
