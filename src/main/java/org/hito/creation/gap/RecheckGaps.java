package org.hito.creation.gap;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.creation.check.CheckPhase;
import org.hito.creation.check.CheckedGaps;
import org.hito.creation.check.PhaseChecks;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.platform.CurrentUser;
import org.hito.workflow.migration.StepMoves;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.step.StepRuns;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Repeats the checks of a phase after its process has run them, and moves the process to or past the justification. */
@Component
@Transactional
public class RecheckGaps {

    /** What became of the justification. */
    public enum Move {
        SKIPPED,
        REPLACED,
        REOPENED;

        public String messageKey() {
            return "creation.gaps." + name();
        }
    }

    private record Recheck(UUID initiative, Phase phase, CheckedGaps before, CheckedGaps after, PhaseTasks tasks) {}

    private final Initiatives initiatives;
    private final PhaseChecks checks;
    private final CheckPhase checkPhase;
    private final Justifications justifications;
    private final JustificationTable table;
    private final FormEntries entries;
    private final StepRuns runs;
    private final StepMoves moves;
    private final CurrentUser currentUser;

    RecheckGaps(
            Initiatives initiatives,
            PhaseChecks checks,
            CheckPhase checkPhase,
            Justifications justifications,
            JustificationTable table,
            FormEntries entries,
            StepRuns runs,
            StepMoves moves,
            CurrentUser currentUser) {
        this.initiatives = initiatives;
        this.checks = checks;
        this.checkPhase = checkPhase;
        this.justifications = justifications;
        this.table = table;
        this.entries = entries;
        this.runs = runs;
        this.moves = moves;
        this.currentUser = currentUser;
    }

    /** Empty if the process stays where it is. */
    public Optional<Move> andMove(UUID initiative, Phase phase) {
        return recheck(initiative, phase).flatMap(this::move);
    }

    /** For a milestone that is being submitted. Returns the keys of the gaps that are not justified. */
    public List<String> withoutMoving(UUID initiative, Phase phase) {
        return recheck(initiative, phase).map(this::unjustified).orElse(List.of());
    }

    /** Empty unless the phase is being worked on, and its process has passed the check. */
    private Optional<Recheck> recheck(UUID id, Phase phase) {
        // The lock makes a concurrent correction, justification or submission wait.
        Initiative initiative = initiatives.locked(id);
        if (!initiative.status().workPermission().isGranted()
                || !initiative.milestone(phase).status().open()) {
            return Optional.empty();
        }
        int round = initiative.milestone(phase).round() + 1;
        return checks.lastGaps(id, phase, round)
                .filter(it -> it.round() == round)
                .map(before -> {
                    PhaseTasks tasks = PhaseTasks.load(runs, id, phase);
                    String definition = tasks.current().processDefinition();
                    CheckedGaps after = currentUser.asProcess(() -> checkPhase.execute(id, phase, round, definition));
                    if (!after.equals(before)) {
                        storeKeys(id, tasks, before);
                    }
                    return new Recheck(id, phase, before, after, tasks);
                });
    }

    /** The open justification has no stored keys yet, and neither has one from an earlier release. */
    private void storeKeys(UUID initiative, PhaseTasks tasks, CheckedGaps gaps) {
        Set<String> stored = table.of(initiative).keySet();
        String instance = tasks.current().processInstance();
        CheckedGaps ofEarlierRound = new CheckedGaps(gaps.round() - 1, List.of());
        tasks.all().stream()
                .filter(it -> it.element().equals(PhaseTasks.JUSTIFICATION)
                        && it.state() != TaskRow.State.CANCELLED
                        && !stored.contains(it.id()))
                .forEach(it ->
                        table.add(initiative, it.id(), it.processInstance().equals(instance) ? gaps : ofEarlierRound));
    }

    private Optional<Move> move(Recheck found) {
        if (found.before.isEmpty() != found.after.isEmpty()) {
            moves.setVariable(found.tasks.current().processInstance(), CheckedGaps.VARIABLE, found.after.isEmpty());
        }
        TaskRow justification = found.tasks.open(PhaseTasks.JUSTIFICATION).orElse(null);
        if (justification == null) {
            return returnFromSubmission(found) ? Optional.of(Move.REOPENED) : Optional.empty();
        }
        if (found.after.isEmpty()) {
            moves.skip(justification);
            return Optional.of(Move.SKIPPED);
        }
        if (found.after.equals(found.before)) {
            return Optional.empty();
        }
        // Pages and clients send rows by position. One that still has the old list must not write into the new one.
        moves.restart(justification);
        return Optional.of(Move.REPLACED);
    }

    private boolean returnFromSubmission(Recheck found) {
        TaskRow submission = found.tasks.open(PhaseTasks.SUBMISSION).orElse(null);
        boolean hasNewGap = !found.before.keys().containsAll(found.after.keys());
        return submission != null
                && (hasNewGap || !unjustified(found).isEmpty())
                && moves.returnTo(submission, PhaseTasks.JUSTIFICATION);
    }

    private List<String> unjustified(Recheck found) {
        return found.after.isEmpty()
                ? List.of()
                : justifications.unjustified(
                        found.initiative, found.phase, found.after, entries.about(found.initiative.toString()));
    }
}
