package org.hito.creation.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Checks how form answers are counted into the inputs of the decision table that rates whether an initiative is ready
 * to operate.
 */
class ReadinessInputsTest {

    private final JsonMapper json = JsonMapper.shared();

    @Test
    void missingAnswersCountAsZeroOrFalse() {
        assertThat(PhaseReadiness.inputs(List.of(), form -> MissingNode.getInstance()))
                .containsEntry("committedFirms", 0)
                .containsEntry("memberKinds", 0)
                .containsEntry("cashAndKind", 0.0)
                .containsEntry("hasOrganisation", false)
                .containsEntry("hasGovernance", false)
                .containsEntry("hasFunding", false);
    }

    @Test
    void resourcesInstitutionsActionsAndRulesAreCounted() {
        assertThat(PhaseReadiness.inputs(List.of(), this::entered))
                .containsEntry("ableInstitutions", 1)
                .containsEntry("planActions", 2)
                .containsEntry("cashAndKind", 130.0)
                .containsEntry("hasGovernance", true)
                .containsEntry("hasFunding", true);
    }

    private JsonNode entered(String form) {
        return switch (form) {
            case "assess-institutions" ->
                json.readTree("{\"institutions\":[{\"capacity\":\"MEDIUM\"},{\"capacity\":\"LOW\"}]}");
            case "secure-resources" ->
                json.readTree("{\"cash\":[{\"amount\":100}],\"inKind\":[{\"estimatedValue\":30}]}");
            case "plan-actions" -> json.readTree("{\"actions\":[{},{}]}");
            case "define-governance" -> json.readTree("{\"rules\":[{}],\"channels\":[{}]}");
            default -> MissingNode.getInstance();
        };
    }
}
