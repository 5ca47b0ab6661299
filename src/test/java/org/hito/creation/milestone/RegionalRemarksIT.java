package org.hito.creation.milestone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.hito.council.body.BodyKind;
import org.hito.council.rule.CouncilRule;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Api;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Votes to return a milestone on a chamber's own steps and ballot form. */
@AtDepth(Depth.CI)
class RegionalRemarksIT extends ReleaseTestBase {

    @Autowired
    Community community;

    @Test
    void aRemarkNamesAnAddedStep() {
        activateUnchecked(new ChangedProcess("creation/phase-mobilisation")
                .step("UserTask_FormulateHypothesis", "survey", "camunda:candidateGroups=\"director\"")
                .files());

        assertThat(preselectedAfterReturn(List.of("survey"))).containsExactly("survey");
    }

    @Test
    void aBallotKeepsItsOwnQuestionWithTheSameKey() {
        String file = "forms/council/vote-on-milestone.form";
        JsonNode ballot = JsonMapper.shared().readTree(shipped(file));
        ballot.withArrayProperty("components")
                .addObject()
                .put("id", "Field_steps")
                .put("type", "textarea")
                .put("key", "steps")
                .put("label", "Próximos pasos");
        activateUnchecked(Map.of(file, ballot.toString()));

        assertThat(preselectedAfterReturn("Visitar las empresas")).isEmpty();
    }

    private List<String> preselectedAfterReturn(Object steps) {
        Api api = new Api(mvc, as);
        Community.Council council = community.council(BodyKind.PROMOTER_COUNCIL, "Consejo", 3, CouncilRule.SIMPLE);
        Stage stage = creation.withCouncil(council.body()).registered();
        creation.completeAllSteps(stage);
        String route = "PUT /api/rounds/" + creation.openRound(stage).id() + "/ballot";
        council.members()
                .subList(0, 2)
                .forEach(it -> api.call(
                        200,
                        it,
                        route,
                        Map.of("data", Map.of("vote", "RETURN", "grounds", "Faltan datos", "steps", steps))));
        assertThat(creation.openSteps(stage)).containsExactly("answer-remarks");
        return api.get(
                        stage.director(),
                        "/api/tasks/" + creation.open(stage).get(0).id() + "/form")
                .at("/data/reopen")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }
}
