package org.hito.creation.check;

import java.util.List;
import org.hito.council.rule.RuleMessage;

/**
 * What the checks found missing for one submission.
 *
 * @param keys the message key of each gap, in the order of the checks
 */
public record CheckedGaps(int round, List<String> keys) {

    /** The process variable that is true if there is no gap. */
    public static final String VARIABLE = "checksMet";

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    public static CheckedGaps of(int round, List<PhaseCheck> checks) {
        return new CheckedGaps(
                round,
                checks.stream()
                        .flatMap(it -> it.gaps().stream())
                        .map(RuleMessage::key)
                        .toList());
    }
}
