package org.hito.modelling.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.workflow.logic.ChangedPhase;
import org.junit.jupiter.api.Test;

/** Tests the migration into a model that has a new question in a step that is already done. */
@AtDepth(Depth.CI)
class UnaskedQuestionMigrationIT extends MigrationTestBase {

    private static final String HYPOTHESIS = "forms/creation/formulate-hypothesis.form";

    @Test
    void theRehearsalNamesTheQuestionWhichIsThenAskedOrItsReviewWaived() {
        Stage asked = at("identify-actors");
        Stage waived = at("identify-actors");
        Map<String, String> files = new TreeMap<>(new ChangedPhase("phase-mobilisation", "UserTask_RecordCommitments")
                .branch("exclusiveGateway", "needsPermit")
                .files());
        files.put(
                HYPOTHESIS,
                shipped(HYPOTHESIS)
                        .replaceFirst("\"components\": \\[", "$0" + ChangedPhase.CHECKBOX.replace('\'', '"') + ","));
        activateUnchecked(files);
        assertThat(rehearse(asked).toString()).contains("sin la pregunta nueva «Permiso»");

        assertThat(migrate(asked, "CATCH_UP")).contains("STEP_SKIPPED " + FIRST);
        creation.workOn(asked, "formulate-hypothesis", data -> data.put("needsPermit", true));
        creation.workUntil(asked, "extra0");

        migrate(waived, "WAIVE");
        assertThat(creation.openSteps(waived)).containsExactly("identify-actors");
        assertThat(jdbc.sql("SELECT element FROM inbox_waiver WHERE initiative = ?")
                        .param(waived.initiative())
                        .query(String.class)
                        .list())
                .containsExactly("UserTask_Extra0");
    }

    @Test
    void theRehearsalNamesANewRequiredQuestionOfAFinishedStepOnce() {
        Stage finished = at("identify-actors");
        Stage open = at("formulate-hypothesis");
        String questions = """
                {"id": "Field_motto", "type": "textfield", "key": "motto", "label": "Lema", "validate": {"required": true}},
                {"id": "Field_colour", "type": "textfield", "key": "colour", "label": "Color"},
                """;
        String form = shipped(HYPOTHESIS).replaceFirst("\"components\": \\[", "$0" + questions);
        activate(Map.of(HYPOTHESIS, form));

        assertThat(rehearse(finished).toString())
                .containsOnlyOnce("sin responder «Lema», que ahora es obligatoria")
                .doesNotContain("Color");
        assertThat(rehearse(open).toString()).doesNotContain("Lema");
        assertThat(migrate(finished, "CATCH_UP")).containsExactly("FORM_CHANGED phase-mobilisation");
        assertThat(creation.openSteps(finished)).containsExactly("identify-actors");

        activate(Map.of(HYPOTHESIS, form.replace("Color", "Tono")));
        assertThat(rehearse(finished).toString()).contains("PROCESS_MIGRATED").doesNotContain("Lema");
    }
}
