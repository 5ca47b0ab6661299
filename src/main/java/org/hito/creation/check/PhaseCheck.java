package org.hito.creation.check;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.rule.RuleMessage;

/**
 * The result of a phase check. A gap never blocks an initiative, but must be justified in the dossier.
 *
 * @param reasons a sentence for each point checked
 * @param gaps those that describe something missing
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
