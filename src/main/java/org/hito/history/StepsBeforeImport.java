package org.hito.history;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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

    /** Returns each step with its date, if that is known. */
    static Map<String, Optional<LocalDate>> of(Initiative initiative) {
        Map<String, Optional<LocalDate>> steps = new HashMap<>();
        initiative.milestones().stream().filter(Milestone::broughtIn).forEach(it -> {
            steps.put("CallActivity_" + name(it.phase()), Optional.empty());
            steps.put(
                    "CallActivity_Approve" + name(it.phase()),
                    it.undocumented() ? Optional.empty() : Optional.of(it.planned()));
        });
        if (!steps.isEmpty() && initiative.launchedOn() != null) {
            steps.put(LAUNCH, Optional.ofNullable(initiative.launchedOn()));
        }
        return steps;
    }

    /** Returns the phase's name as it appears in element ids. */
    private static String name(Phase phase) {
        return phase.name().charAt(0) + phase.name().substring(1).toLowerCase(Locale.ROOT);
    }
}
