package org.hito.results.change;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Target;

/**
 * A proposal to replace an indicator's baseline.
 *
 * @param targets the targets of the new series that it starts
 * @param item the matter put to the council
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
