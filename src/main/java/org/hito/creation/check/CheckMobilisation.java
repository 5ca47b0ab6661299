package org.hito.creation.check;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.RuleMessage;
import org.hito.creation.check.CheckResult.Point;
import org.hito.organisation.register.ParticipantCount;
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
        CheckSubject subject = CheckSubject.MEMBER_KINDS;
        ParticipantCount count = ParticipantCount.of(register.of(initiative));
        List<Point> points;
        if (count.missing().isEmpty()) {
            points = List.of(new Point(subject.requirement(), true, subject, Figures.of(count)));
        } else if (answered) {
            points = count.missing().stream()
                    .map(it ->
                            new Point(RuleMessage.of("actor.kinds.missing." + it), false, subject, Figures.of(count)))
                    .toList();
        } else {
            points = List.of(Point.notAssessed(subject.name(), subject));
        }
        PhaseCheck check = PhaseCheck.of(PhaseCheck.Kind.ACTOR_KINDS, points, "actor-kinds", List.of());
        return new CheckResult(check, Map.of("missing", count.missing()), points);
    }

    private CheckResult environment(String definition, @Nullable JsonNode assessment) {
        if (assessment == null) {
            List<Point> points = List.of(Point.notAssessed("environment", CheckSubject.ENVIRONMENT));
            PhaseCheck check =
                    PhaseCheck.of(PhaseCheck.Kind.ENVIRONMENT, points, EnvironmentViability.DECISION, List.of());
            return new CheckResult(check, Map.of(), points);
        }
        return EnvironmentViability.check(
                decisions.evaluate(definition, EnvironmentViability.DECISION, EnvironmentViability.inputs(assessment)));
    }
}
