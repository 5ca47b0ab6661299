package org.hito.results.change;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Target;

/**
 * A proposal to replace an indicator's baseline (its starting value), on which the council votes.
 *
 * @param targets the targets that apply from the new baseline on
 * @param item the id of the question put to the council
 */
public record BaselineChange(
        UUID id, UUID indicator, Baseline baseline, List<Target> targets, String grounds, UUID item, Status status) {

    public enum Status {
        PENDING,
        ADOPTED,
        REFUSED
    }

    /** Returns the targets as audit data. */
    List<Map<String, Object>> auditTargets() {
        return targets.stream()
                .map(it -> Map.<String, Object>of(
                        "value", it.value(), "by", it.by().toString()))
                .toList();
    }
}
