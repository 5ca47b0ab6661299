package org.hito.platform.scheduling;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** A one-time change to the data of earlier releases that SQL cannot make. {@link UpgradeSteps} runs the beans of this type. */
public interface UpgradeStep {

    /** @param change must check again that it is needed, because a user, another instance or an earlier attempt may have been first */
    record Work(JobItem item, Runnable change) {

        public static List<Work> perInitiative(List<UUID> initiatives, Consumer<UUID> change) {
            return initiatives.stream()
                    .map(it -> new Work(JobItem.ofInitiative(it), () -> change.accept(it)))
                    .toList();
        }
    }

    /** Permanent, and never used again. Steps run in this order, and the label is the message {@code upkeep.job.upgrade-<number>}. */
    int number();

    /** Finds the items outside any transaction. Each is then changed in its own, with the lock of its initiative. */
    List<Work> find();

    /** The numbers of the earlier steps that must be done first. */
    default Set<Integer> requires() {
        return Set.of();
    }
}
