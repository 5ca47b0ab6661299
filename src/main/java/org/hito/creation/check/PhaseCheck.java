package org.hito.creation.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.council.rule.RuleMessage;

/**
 * The result of an automatic check of what an initiative still lacks before it submits a phase to the council. A gap
 * (something missing) never blocks the submission, but the team must justify it.
 *
 * <p>The tamper comparison finds the verdict in the stored JSON by its name, so no part of a check may have another {@code met}.
 *
 * @param reasons a sentence for each point checked
 * @param gaps the reasons that describe something missing
 * @param figures what was counted, by the key of each reason. Checks of 0.6.0 and before have none
 * @param source decision table with its version, or the policy's name
 * @param rules rows of the table that applied
 */
public record PhaseCheck(
        Kind kind,
        boolean met,
        List<RuleMessage> reasons,
        List<RuleMessage> gaps,
        Map<String, List<RuleMessage>> figures,
        String source,
        List<String> rules) {

    public PhaseCheck {
        figures = Objects.requireNonNullElse(figures, Map.of());
    }

    static PhaseCheck of(Kind kind, List<CheckResult.Point> points, String source, List<String> rules) {
        Map<String, List<RuleMessage>> figures = new LinkedHashMap<>();
        points.stream()
                .filter(it -> !it.figures().isEmpty())
                .forEach(it -> figures.put(it.reason().key(), it.figures()));
        List<RuleMessage> gaps = points.stream()
                .filter(it -> !it.met())
                .map(CheckResult.Point::reason)
                .toList();
        List<RuleMessage> reasons =
                points.stream().map(CheckResult.Point::reason).toList();
        return new PhaseCheck(kind, gaps.isEmpty(), reasons, gaps, figures, source, rules);
    }

    /** The same findings after a sentence that qualifies them. */
    PhaseCheck precededBy(RuleMessage caveat) {
        return new PhaseCheck(
                kind, met, Stream.concat(Stream.of(caveat), reasons.stream()).toList(), gaps, figures, source, rules);
    }

    /** The subject of a check. */
    public enum Kind {
        ACTOR_KINDS,
        ENVIRONMENT,
        READINESS
    }
}
