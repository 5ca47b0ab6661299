package org.hito.history;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;

/**
 * Finds the BPMN steps that an initiative had completed before it was imported into Hito, and that the engine therefore
 * never ran.
 */
final class StepsBeforeImport {

    private static final String LAUNCH = "UserTask_RecordLaunch";

    private StepsBeforeImport() {}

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

    /** Returns the phase's name as it appears in element ids. */
    private static String name(Phase phase) {
        return phase.name().charAt(0) + phase.name().substring(1).toLowerCase(Locale.ROOT);
    }
}
