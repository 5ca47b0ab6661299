package org.hito.creation.check;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.council.rule.RuleMessage;
import org.hito.creation.check.CheckResult.Point;
import org.hito.organisation.register.KindGroup;
import org.hito.organisation.register.ParticipantCount;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.engine.Decisions.Evaluation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Evaluates whether an initiative is ready to operate, on eight criteria such as commitment, strategy and funding. Each count
 * gives an input of the DMN decision table that judges them, and the figures that are shown with its verdict.
 */
final class PhaseReadiness {

    static final String DECISION = "phase-readiness";

    /** A contribution to the initiative itself, as it stands today. */
    record Pledge(BigDecimal amount, String currency, boolean cash) {}

    private final Map<String, JsonNode> answers;
    private final Map<String, Object> inputs = new LinkedHashMap<>();
    private final Map<CheckSubject, List<RuleMessage>> figures = new EnumMap<>(CheckSubject.class);

    /**
     * @param answers the newest of each completed form, by its id, without placeholders in open seats
     * @param isOutsider whether a typed name is that of a registered organisation that does not take part
     */
    PhaseReadiness(
            List<RegisteredParticipant> register,
            List<Pledge> pledges,
            Map<String, JsonNode> answers,
            Predicate<String> isOutsider) {
        this.answers = answers;
        countCommitments(register);
        countInstitutions(isOutsider);
        countActions();
        countResources(pledges);
        countKinds(register);
        countOrganisation(isOutsider);
        countGovernance();
        countFunding(pledges);
    }

    /** Chambers' copies of the table read these names. */
    Map<String, Object> inputs() {
        return inputs;
    }

    CheckResult check(Evaluation evaluation) {
        List<Point> points =
                evaluation.rows().stream().map(row -> point(evaluation, row)).toList();
        PhaseCheck found = PhaseCheck.of(PhaseCheck.Kind.READINESS, points, evaluation.reference(), evaluation.rules());
        boolean complete = found.gaps().stream().noneMatch(it -> NotAssessedReason.is(it.key()));
        return new CheckResult(
                complete ? found : found.precededBy(RuleMessage.of("creation.check.steps-not-entered")),
                inputs,
                points);
    }

    private Point point(Evaluation evaluation, Decisions.Row row) {
        RuleMessage reason = EnvironmentViability.reason(evaluation, row);
        for (CheckSubject subject : figures.keySet()) {
            if (subject.name().equals(row.text("point"))) {
                return row.is("met") || answers.containsKey(subject.form)
                        ? new Point(reason, row.is("met"), subject, figures.getOrDefault(subject, List.of()))
                        : Point.notAssessed(subject.name(), subject);
            }
        }
        // A chamber's own point may weigh any input.
        return new Point(
                reason,
                row.is("met"),
                null,
                figures.values().stream().flatMap(List::stream).toList());
    }

    private void countCommitments(List<RegisteredParticipant> register) {
        ParticipantCount committed = ParticipantCount.of(
                register.stream().filter(it -> !it.commitments().isEmpty()).toList());
        int firms = committed.in(KindGroup.FIRMS);
        inputs.put("committedFirms", firms);
        inputs.put("committedActors", committed.total());
        figures.put(
                CheckSubject.COMMITMENT,
                List.of(
                        Figures.of("committed-firms", firms),
                        Figures.of("committed-others", committed.total() - firms)));
    }

    private void countInstitutions(Predicate<String> isOutsider) {
        List<JsonNode> rated = of(CheckSubject.INSTITUTIONS)
                .path("institutions")
                .valueStream()
                .filter(it -> !isOutsider.test(it.path("name").asString("")))
                .toList();
        int able = (int) rated.stream()
                .filter(it -> EnvironmentViability.isGood(it.path("capacity").asString("")))
                .count();
        inputs.put("ableInstitutions", able);
        figures.put(CheckSubject.INSTITUTIONS, List.of(Figures.of("institutions", able, rated.size())));
    }

    private void countActions() {
        int actions = of(CheckSubject.STRATEGY).path("actions").size();
        inputs.put("planActions", actions);
        figures.put(CheckSubject.STRATEGY, List.of(Figures.of("actions", actions)));
    }

    /** The input is in pesos, and nothing is converted. It is 1 if all pledges are in other currencies, because there are resources. */
    private void countResources(List<Pledge> pledges) {
        BigDecimal pesos = pledges.stream()
                .filter(it -> it.currency().equals("COP"))
                .map(Pledge::amount)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        boolean onlyForeign = pesos.signum() == 0
                && pledges.stream().anyMatch(it -> it.amount().signum() > 0);
        inputs.put("cashAndKind", onlyForeign ? 1.0 : pesos.doubleValue());
        List<RuleMessage> amounts =
                new ArrayList<>(byCurrency("cash", pledges.stream().filter(Pledge::cash)));
        amounts.addAll(byCurrency("in-kind", pledges.stream().filter(it -> !it.cash())));
        figures.put(CheckSubject.RESOURCES, amounts);
    }

    private static List<RuleMessage> byCurrency(String name, Stream<Pledge> pledges) {
        Map<String, BigDecimal> sums = new TreeMap<>();
        pledges.forEach(it -> sums.merge(it.currency(), it.amount(), BigDecimal::add));
        if (sums.isEmpty()) {
            sums.put("COP", BigDecimal.ZERO);
        }
        return sums.entrySet().stream()
                .map(it -> Figures.of(name, it.getValue(), it.getKey()))
                .toList();
    }

    private void countKinds(List<RegisteredParticipant> register) {
        ParticipantCount count = ParticipantCount.of(register);
        inputs.put("memberKinds", KindGroup.REQUIRED.size() - count.missing().size());
        figures.put(CheckSubject.MEMBER_KINDS, Figures.of(count));
    }

    /** Open seats are no gap, because the advisory council is founded in phase IV. */
    private void countOrganisation(Predicate<String> isOutsider) {
        JsonNode design = of(CheckSubject.ORGANISATION);
        JsonNode seats = design.path("advisorySeats");
        long named = seats.valueStream()
                .filter(it ->
                        has(it, "holder") && !isOutsider.test(it.path("firm").asString("")))
                .count();
        boolean director = has(design, "directorName");
        boolean premises = has(design, "premises");
        inputs.put("hasOrganisation", !seats.isEmpty() && director && premises);
        figures.put(
                CheckSubject.ORGANISATION,
                List.of(
                        Figures.of("advisers", named, seats.size()),
                        Figures.of("director", director ? 1 : 0),
                        Figures.of("premises", premises ? 1 : 0)));
    }

    private void countGovernance() {
        int rules = of(CheckSubject.GOVERNANCE).path("rules").size();
        int channels = of(CheckSubject.GOVERNANCE).path("channels").size();
        inputs.put("hasGovernance", rules > 0 && channels > 0);
        figures.put(CheckSubject.GOVERNANCE, List.of(Figures.of("rules", rules), Figures.of("channels", channels)));
    }

    private void countFunding(List<Pledge> pledges) {
        long cash = pledges.stream().filter(Pledge::cash).count();
        inputs.put("hasFunding", cash > 0);
        figures.put(CheckSubject.FUNDING, List.of(Figures.of("pledges", cash)));
    }

    private JsonNode of(CheckSubject subject) {
        return answers.getOrDefault(subject.form, MissingNode.getInstance());
    }

    private static boolean has(JsonNode data, String key) {
        return !data.path(key).asString("").isBlank();
    }
}
