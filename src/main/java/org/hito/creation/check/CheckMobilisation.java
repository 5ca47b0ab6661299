package org.hito.creation.check;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.RuleMessage;
import org.hito.initiative.Phase;
import org.hito.organisation.register.ParticipantKindsPolicy;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.task.FormEntries;
import org.hito.workflow.task.FormEntry;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;

/**
 * Checks, before an initiative submits its first milestone, that its environment was rated favourable and that it has the
 * required kinds of participant.
 */
@Component
public class CheckMobilisation {

    private final ParticipantRegister register;
    private final FormEntries entries;
    private final Decisions decisions;
    private final PhaseChecks checks;

    CheckMobilisation(ParticipantRegister register, FormEntries entries, Decisions decisions, PhaseChecks checks) {
        this.register = register;
        this.entries = entries;
        this.decisions = decisions;
        this.checks = checks;
    }

    /** Returns true if nothing is missing. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean execute(UUID initiative, int round, String processDefinitionId) {
        var kinds = ParticipantKindsPolicy.check(register.of(initiative).stream()
                .map(RegisteredParticipant::actor)
                .toList());
        List<RuleMessage> missing =
                kinds.met() || entries.newest(initiative, "identify-actors").isPresent()
                        ? kinds.reasons().stream().map(RuleMessage::of).toList()
                        : List.of(NotAssessedReason.of("MEMBER_KINDS"));
        PhaseCheck actorKinds =
                new PhaseCheck(PhaseCheck.Kind.ACTOR_KINDS, kinds.met(), missing, missing, "actor-kinds", List.of());
        checks.save(initiative, Phase.MOBILISATION, round, actorKinds, Map.of("missing", kinds.missing()));

        JsonNode assessment = entries.newest(initiative, "assess-environment")
                .<JsonNode>map(FormEntry::data)
                .orElse(null);
        if (assessment == null) {
            List<RuleMessage> unknown = List.of(NotAssessedReason.of("environment"));
            checks.save(
                    initiative,
                    Phase.MOBILISATION,
                    round,
                    new PhaseCheck(
                            PhaseCheck.Kind.ENVIRONMENT,
                            false,
                            unknown,
                            unknown,
                            EnvironmentViability.DECISION,
                            List.of()),
                    Map.of());
            return false;
        }
        var evaluation = decisions.evaluate(
                processDefinitionId, EnvironmentViability.DECISION, EnvironmentViability.inputs(assessment));
        PhaseCheck environment = EnvironmentViability.check(evaluation);
        checks.save(initiative, Phase.MOBILISATION, round, environment, evaluation.inputs());
        return kinds.met() && environment.met();
    }
}
