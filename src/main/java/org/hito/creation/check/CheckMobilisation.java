package org.hito.creation.check;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.RuleMessage;
import org.hito.organisation.register.ParticipantKindsPolicy;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.workflow.engine.Decisions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Checks, before an initiative submits its first milestone, that its environment was rated favourable and that it has the
 * required kinds of participant.
 */
@Component
class CheckMobilisation {

    private final ParticipantRegister register;
    private final Decisions decisions;

    CheckMobilisation(ParticipantRegister register, Decisions decisions) {
        this.register = register;
        this.decisions = decisions;
    }

    List<CheckResult> evaluate(UUID initiative, String definition, Map<String, JsonNode> answers) {
        return List.of(
                kinds(initiative, answers.containsKey(CheckSubject.MEMBER_KINDS.form)),
                environment(definition, answers.get(CheckSubject.ENVIRONMENT.form)));
    }

    private CheckResult kinds(UUID initiative, boolean answered) {
        var kinds = ParticipantKindsPolicy.check(register.participants(initiative));
        List<RuleMessage> missing = kinds.met() || answered
                ? kinds.reasons().stream().map(RuleMessage::of).toList()
                : List.of(NotAssessedReason.of("MEMBER_KINDS"));
        PhaseCheck check =
                new PhaseCheck(PhaseCheck.Kind.ACTOR_KINDS, kinds.met(), missing, missing, "actor-kinds", List.of());
        return result(check, Map.of("missing", kinds.missing()), CheckSubject.MEMBER_KINDS);
    }

    private CheckResult environment(String definition, @Nullable JsonNode assessment) {
        if (assessment == null) {
            List<RuleMessage> unknown = List.of(NotAssessedReason.of("environment"));
            PhaseCheck check = new PhaseCheck(
                    PhaseCheck.Kind.ENVIRONMENT, false, unknown, unknown, EnvironmentViability.DECISION, List.of());
            return result(check, Map.of(), CheckSubject.ENVIRONMENT);
        }
        var evaluation =
                decisions.evaluate(definition, EnvironmentViability.DECISION, EnvironmentViability.inputs(assessment));
        return result(EnvironmentViability.check(evaluation), evaluation.inputs(), CheckSubject.ENVIRONMENT);
    }

    /** A check that is met may give no reason, and is then listed under its subject. */
    private static CheckResult result(PhaseCheck check, Object inputs, CheckSubject subject) {
        List<RuleMessage> reasons = check.reasons().isEmpty() ? List.of(subject.requirement()) : check.reasons();
        return new CheckResult(
                check,
                inputs,
                reasons.stream()
                        .map(it -> new CheckResult.Point(it, check.met(), subject))
                        .toList());
    }
}
