package org.hito.organisation.register;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that an initiative's participants include firms, public bodies, academia and support institutions. A missing
 * group is reported but blocks nothing.
 */
public final class ParticipantKindsPolicy {

    /**
     * @param missing the groups that have no participant
     * @param reasons a message key for each missing group
     */
    public record Verdict(List<KindGroup> missing, List<String> reasons) {
        public boolean met() {
            return missing.isEmpty();
        }
    }

    private ParticipantKindsPolicy() {}

    public static Verdict check(Collection<ClusterParticipant> participants) {
        Set<KindGroup> present = participants.stream()
                .map(ClusterParticipant::kind)
                .filter(Objects::nonNull)
                .map(ActorKind::group)
                .collect(Collectors.toSet());
        List<KindGroup> missing = KindGroup.REQUIRED.stream()
                .filter(group -> !present.contains(group))
                .toList();
        return new Verdict(
                missing,
                missing.stream().map(group -> "actor.kinds.missing." + group).toList());
    }
}
