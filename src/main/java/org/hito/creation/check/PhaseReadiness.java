package org.hito.creation.check;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.hito.council.rule.RuleMessage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.KindGroup;
import org.hito.organisation.register.ParticipantKindsPolicy;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.engine.Decisions.Evaluation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Evaluates whether an initiative is ready to operate, on eight criteria such as commitment, strategy and funding. The
 * inputs are counted from its participants and its form answers, and a DMN decision table weighs them.
 */
final class PhaseReadiness {

    public static final String DECISION = "phase-readiness";

    static final Set<CheckSubject> POINTS = EnumSet.range(CheckSubject.MEMBER_KINDS, CheckSubject.FUNDING);

    private PhaseReadiness() {}

    /** @param entered newest data of a form by its id; an empty object where there is none */
    static Map<String, Object> inputs(List<RegisteredParticipant> participants, Function<String, JsonNode> entered) {
        List<RegisteredParticipant> committed =
                participants.stream().filter(it -> !it.commitments().isEmpty()).toList();
        JsonNode resources = entered.apply("secure-resources");
        JsonNode organisation = entered.apply("design-organisation");
        JsonNode governance = entered.apply("define-governance");
        Map<String, Object> inputs = new LinkedHashMap<>();
        inputs.put("committedFirms", (int) committed.stream()
                .filter(it -> it.actor().kind() == ActorKind.FIRM)
                .count());
        inputs.put("committedActors", committed.size());
        inputs.put("ableInstitutions", (int)
                rows(entered.apply("assess-institutions").path("institutions"))
                        .filter(it -> List.of("HIGH", "MEDIUM")
                                .contains(it.path("capacity").asString("")))
                        .count());
        inputs.put("planActions", entered.apply("plan-actions").path("actions").size());
        inputs.put(
                "cashAndKind",
                sum(resources.path("cash"), "amount")
                        .add(sum(resources.path("inKind"), "estimatedValue"))
                        .doubleValue());
        inputs.put(
                "memberKinds",
                KindGroup.REQUIRED.size()
                        - ParticipantKindsPolicy.check(participants.stream()
                                        .map(RegisteredParticipant::actor)
                                        .toList())
                                .missing()
                                .size());
        inputs.put(
                "hasOrganisation",
                organisation.path("advisorySeats").size() > 0
                        && has(organisation, "directorName")
                        && has(organisation, "premises"));
        inputs.put(
                "hasGovernance",
                governance.path("rules").size() > 0
                        && governance.path("channels").size() > 0);
        inputs.put("hasFunding", rows(resources.path("cash")).findAny().isPresent());
        return inputs;
    }

    /** @param done whether a form was submitted */
    static PhaseCheck check(Evaluation evaluation, Predicate<String> done) {
        var reasons = evaluation.rows().stream()
                .map(row -> reason(evaluation, row, done))
                .toList();
        var gaps = evaluation.rows().stream()
                .filter(row -> !row.is("met"))
                .map(row -> reason(evaluation, row, done))
                .toList();
        return new PhaseCheck(
                PhaseCheck.Kind.READINESS, gaps.isEmpty(), reasons, gaps, evaluation.reference(), evaluation.rules());
    }

    static List<CheckResult.Point> points(Evaluation evaluation, Predicate<String> done) {
        return evaluation.rows().stream()
                .map(row -> new CheckResult.Point(reason(evaluation, row, done), row.is("met"), subject(row)))
                .toList();
    }

    private static @Nullable CheckSubject subject(Decisions.Row row) {
        return POINTS.stream()
                .filter(it -> it.name().equals(row.text("point")))
                .findFirst()
                .orElse(null);
    }

    private static RuleMessage reason(Evaluation evaluation, Decisions.Row row, Predicate<String> done) {
        String point = String.valueOf(row.outputs().get("point"));
        CheckSubject subject = subject(row);
        return row.is("met") || subject == null || done.test(subject.form)
                ? EnvironmentViability.reason(evaluation, row)
                : NotAssessedReason.of(point);
    }

    private static java.util.stream.Stream<JsonNode> rows(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    private static BigDecimal sum(JsonNode list, String... keys) {
        return rows(list)
                .flatMap(row -> Arrays.stream(keys).map(row::path))
                .filter(JsonNode::isNumber)
                .map(JsonNode::decimalValue)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static boolean has(JsonNode data, String key) {
        return !data.path(key).asString("").isBlank();
    }
}
