package org.hito.organisation.register;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The number of organisations that take part in an initiative. Those that were refused, lack data, have left or only
 * contribute are not counted.
 *
 * @param byGroup in the order of the groups, without empty ones
 */
public record ParticipantCount(Map<KindGroup, Integer> byGroup) {

    public static ParticipantCount of(Collection<RegisteredParticipant> register) {
        Map<KindGroup, Integer> counts = new EnumMap<>(KindGroup.class);
        register.stream()
                .filter(RegisteredParticipant::takesPart)
                // Without a kind, only an enrolled firm takes part.
                .map(it -> Objects.requireNonNullElse(it.kind(), ActorKind.FIRM))
                .forEach(it -> counts.merge(it.group(), 1, Integer::sum));
        return new ParticipantCount(Collections.unmodifiableMap(counts));
    }

    public int total() {
        return byGroup.values().stream().mapToInt(Integer::intValue).sum();
    }

    public int in(KindGroup group) {
        return byGroup.getOrDefault(group, 0);
    }

    /** The groups that an initiative must bring together, and that have no participant. */
    public List<KindGroup> missing() {
        return KindGroup.REQUIRED.stream().filter(it -> in(it) == 0).toList();
    }
}
