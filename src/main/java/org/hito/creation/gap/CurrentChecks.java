package org.hito.creation.gap;

import java.util.List;
import java.util.UUID;
import org.hito.creation.check.CheckPhase;
import org.hito.creation.check.PhaseCheck;
import org.hito.creation.check.PhaseChecks;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.AsOfTime;
import org.hito.workflow.task.step.StepRuns;
import org.springframework.stereotype.Component;

/**
 * Reads the checks for a dossier. Until it is submitted they are evaluated anew, because a refusal or a withdrawn pledge
 * does not change the stored ones.
 */
@Component
public class CurrentChecks {

    private final PhaseChecks checks;
    private final CheckPhase checkPhase;
    private final StepRuns runs;

    CurrentChecks(PhaseChecks checks, CheckPhase checkPhase, StepRuns runs) {
        this.checks = checks;
        this.checkPhase = checkPhase;
        this.runs = runs;
    }

    /** Those of the last submission that was checked, up to this one. */
    public List<PhaseCheck> last(UUID initiative, Phase phase, int upToRound) {
        return checks.lastGaps(initiative, phase, upToRound)
                .map(it -> checks.of(initiative, phase, it.round()))
                .orElse(List.of());
    }

    /** Empty until the process has run the checks for this submission. */
    public List<PhaseCheck> of(Initiative initiative, Phase phase, int round) {
        List<PhaseCheck> stored = checks.of(initiative.id(), phase, round);
        boolean canChange = AsOfTime.read() == null
                && initiative.status().workPermission().isGranted()
                && initiative.milestone(phase).status().open();
        if (stored.isEmpty() || !canChange) {
            return stored;
        }
        PhaseTasks tasks = PhaseTasks.load(runs, initiative.id(), phase);
        return tasks.all().isEmpty()
                ? stored
                : checkPhase.preview(initiative.id(), phase, tasks.current().processDefinition());
    }
}
