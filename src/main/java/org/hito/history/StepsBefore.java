package org.hito.history;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;

/** Steps in the diagram of a whole life that an initiative had gone through when it came here, so that no token ever did. */
final class StepsBefore {

    private static final String LAUNCH = "UserTask_RecordLaunch";

    private StepsBefore() {}

    static Set<String> of(Initiative initiative) {
        Set<String> steps = initiative.milestones().stream()
                .filter(Milestone::broughtIn)
                .map(it -> name(it.phase()))
                .flatMap(it -> Stream.of("CallActivity_" + it, "CallActivity_Approve" + it))
                .collect(Collectors.toSet());
        if (!steps.isEmpty() && initiative.launchedOn() != null) {
            steps.add(LAUNCH);
        }
        return steps;
    }

    /** As the elements of the diagram are called after it. */
    private static String name(Phase phase) {
        return phase.name().charAt(0) + phase.name().substring(1).toLowerCase(Locale.ROOT);
    }
}
