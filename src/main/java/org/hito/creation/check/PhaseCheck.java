package org.hito.creation.check;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.rule.Reason;

/**
 * What a check of the method found. None stops an initiative; what is missing is justified in the dossier.
 *
 * @param reasons sentences for all that was looked at
 * @param gaps those of them that tell what is missing
 * @param source decision table with its version, or the policy's name
 * @param rules rows of the table that applied
 */
public record PhaseCheck(
        Kind kind, boolean met, List<Reason> reasons, List<Reason> gaps, String source, List<String> rules) {

    /** The same findings after a sentence that qualifies them. */
    PhaseCheck precededBy(Reason caveat) {
        return new PhaseCheck(
                kind, met, Stream.concat(Stream.of(caveat), reasons.stream()).toList(), gaps, source, rules);
    }

    /** What is looked at. */
    public enum Kind {
        ACTOR_KINDS,
        ENVIRONMENT,
        READINESS
    }
}
