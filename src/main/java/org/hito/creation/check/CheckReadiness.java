package org.hito.creation.check;

import java.util.UUID;
import org.hito.council.rule.RuleMessage;
import org.hito.initiative.Phase;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.task.FormEntries;
import org.hito.workflow.task.FormEntry;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Checks, before an initiative submits its third milestone, that it is ready to operate: its commitments, institutions,
 * strategy, resources, kinds of member, organisation, governance and funding.
 */
@Component
public class CheckReadiness {

    private final ParticipantRegister register;
    private final FormEntries entries;
    private final Decisions decisions;
    private final PhaseChecks checks;

    CheckReadiness(ParticipantRegister register, FormEntries entries, Decisions decisions, PhaseChecks checks) {
        this.register = register;
        this.entries = entries;
        this.decisions = decisions;
        this.checks = checks;
    }

    /** Returns true if nothing is missing. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean execute(UUID initiative, int round, String processDefinitionId) {
        var inputs = PhaseReadiness.inputs(register.of(initiative), form -> entered(initiative, form));
        var evaluation = decisions.evaluate(processDefinitionId, PhaseReadiness.DECISION, inputs);
        PhaseCheck found = PhaseReadiness.check(
                evaluation, form -> entries.newest(initiative, form).isPresent());
        boolean complete = found.gaps().stream().noneMatch(it -> NotAssessedReason.is(it.key()));
        PhaseCheck readiness = complete ? found : found.precededBy(RuleMessage.of("creation.check.steps-not-entered"));
        checks.save(initiative, Phase.STRUCTURING, round, readiness, inputs);
        return readiness.met();
    }

    private JsonNode entered(UUID initiative, String form) {
        return entries.newest(initiative, form).<JsonNode>map(FormEntry::data).orElse(MissingNode.getInstance());
    }
}
