package org.hito.creation.check;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.rule.RuleMessage;

/**
 * The result of an automatic check of what an initiative still lacks before it submits a phase to the council. A gap
 * (something missing) never blocks the submission, but the team must justify it.
 *
 * @param reasons a sentence for each point checked
 * @param gaps the reasons that describe something missing
 * @param source decision table with its version, or the policy's name
 * @param rules rows of the table that applied
 */
public record PhaseCheck(
        Kind kind, boolean met, List<RuleMessage> reasons, List<RuleMessage> gaps, String source, List<String> rules) {

    /** The same findings after a sentence that qualifies them. */
    PhaseCheck precededBy(RuleMessage caveat) {
        return new PhaseCheck(
                kind, met, Stream.concat(Stream.of(caveat), reasons.stream()).toList(), gaps, source, rules);
    }

    /** The subject of a check. */
    public enum Kind {
        ACTOR_KINDS,
        ENVIRONMENT,
        READINESS
    }
}
