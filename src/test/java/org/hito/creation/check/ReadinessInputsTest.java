package org.hito.creation.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.hito.council.rule.RuleMessage;
import org.hito.creation.check.PhaseReadiness.Pledge;
import org.hito.workflow.engine.Decisions.Evaluation;
import org.hito.workflow.engine.Decisions.Row;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks how form answers are counted into the inputs of the decision table that rates whether an initiative is ready
 * to operate.
 */
class ReadinessInputsTest {

    private static final Map<String, JsonNode> ANSWERS = Map.of(
            "assess-institutions",
            json("{'institutions':[{'capacity':'MEDIUM'},{'capacity':'LOW'},{'name':'Fuera','capacity':'HIGH'}]}"),
            "secure-resources",
            json("{'cash':[{'amount':999}]}"),
            "plan-actions",
            json("{'actions':[{},{}]}"),
            "design-organisation",
            json(
                    "{'advisorySeats':[{'firm':'Hilos','holder':'Ana'},{'firm':'Fuera','holder':'Luis'},{'firm':'Telas'},{}]}"),
            "define-governance",
            json("{'rules':[{}],'channels':[{}]}"));

    private final PhaseReadiness readiness = new PhaseReadiness(
            List.of(),
            List.of(new Pledge(BigDecimal.valueOf(100), "COP", true), new Pledge(BigDecimal.valueOf(30), "COP", false)),
            ANSWERS,
            "Fuera"::equals);

    @Test
    void missingAnswersCountAsZeroOrFalse() {
        assertThat(new PhaseReadiness(List.of(), List.of(), Map.of(), name -> false).inputs())
                .containsEntry("committedFirms", 0)
                .containsEntry("memberKinds", 0)
                .containsEntry("cashAndKind", 0.0)
                .containsEntry("hasOrganisation", false)
                .containsEntry("hasGovernance", false)
                .containsEntry("hasFunding", false);
    }

    @Test
    void otherCurrenciesAreResourcesButAreNotAddedToThePesos() {
        Pledge dollars = new Pledge(BigDecimal.valueOf(500), "USD", true);
        Pledge pesos = new Pledge(BigDecimal.valueOf(100), "COP", true);

        assertThat(new PhaseReadiness(List.of(), List.of(dollars, pesos), Map.of(), _ -> false).inputs())
                .containsEntry("cashAndKind", 100.0);
        assertThat(new PhaseReadiness(List.of(), List.of(dollars), Map.of(), _ -> false).inputs())
                .containsEntry("cashAndKind", 1.0);
    }

    @Test
    void pledgesInstitutionsActionsAndRulesAreCounted() {
        assertThat(readiness.inputs())
                .containsEntry("ableInstitutions", 1)
                .containsEntry("planActions", 2)
                .containsEntry("cashAndKind", 130.0)
                .containsEntry("hasGovernance", true)
                .containsEntry("hasFunding", true);
    }

    @Test
    void anAdviserOfAFirmThatDoesNotTakePartIsNotCounted() {
        assertThat(figures("ORGANISATION")).contains(Figures.of("advisers", 1L, 4));
    }

    @Test
    void aChambersOwnPointHasEveryFigure() {
        assertThat(figures("EXPORTS")).contains(Figures.of("actions", 2), Figures.of("institutions", 1, 2));
    }

    private List<RuleMessage> figures(String point) {
        Row row = new Row("Rule_1", Map.of("point", point, "met", true, "reason", "MET"));
        Evaluation evaluation = new Evaluation(PhaseReadiness.DECISION, 1, readiness.inputs(), List.of(row));
        return readiness.check(evaluation).points().get(0).figures();
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }
}
