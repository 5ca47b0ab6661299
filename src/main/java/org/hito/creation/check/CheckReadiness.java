package org.hito.creation.check;

import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.RuleMessage;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.engine.Decisions;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Checks, before an initiative submits its third milestone, that it is ready to operate: its commitments, institutions,
 * strategy, resources, kinds of member, organisation, governance and funding.
 */
@Component
class CheckReadiness {

    private final ParticipantRegister register;
    private final Decisions decisions;

    CheckReadiness(ParticipantRegister register, Decisions decisions) {
        this.register = register;
        this.decisions = decisions;
    }

    CheckResult evaluate(UUID initiative, String definition, Map<String, JsonNode> answers) {
        var inputs = PhaseReadiness.inputs(
                register.of(initiative), form -> answers.getOrDefault(form, MissingNode.getInstance()));
        var evaluation = decisions.evaluate(definition, PhaseReadiness.DECISION, inputs);
        PhaseCheck found = PhaseReadiness.check(evaluation, answers::containsKey);
        boolean complete = found.gaps().stream().noneMatch(it -> NotAssessedReason.is(it.key()));
        PhaseCheck readiness = complete ? found : found.precededBy(RuleMessage.of("creation.check.steps-not-entered"));
        return new CheckResult(readiness, inputs, PhaseReadiness.points(evaluation, answers::containsKey));
    }
}
