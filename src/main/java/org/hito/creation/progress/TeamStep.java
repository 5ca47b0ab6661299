package org.hito.creation.progress;

import java.util.Set;
import java.util.UUID;
import org.hito.creation.revision.StrategyRevision;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.TaskRow;
import org.jspecify.annotations.Nullable;

/**
 * A step as one reader finds it, with the rules for writing and assigning it.
 *
 * @param holders the members of the team who may do it; empty once it is finished
 * @param ownTask its open task, if the reader may do it
 * @param revision the open revision in which it is written again
 */
public record TeamStep(
        Initiative initiative,
        Phase phase,
        PhaseStep step,
        String title,
        Set<UUID> holders,
        UUID reader,
        @Nullable TaskRow ownTask,
        @Nullable StrategyRevision revision) {

    public Permission permissionToDraft() {
        if (revision != null) {
            return revision.editable(initiative)
                    .unless(!holders.contains(reader), () -> new NotAllowed("problem.step.not-yours"));
        }
        if (ownTask != null) {
            return initiative.status().workPermission();
        }
        boolean ofTeam = step.kind().isContent() && !step.personal() && !holders.isEmpty();
        return whilePending()
                .unless(!ofTeam, () -> StateConflict.harmless("problem.step.not-ahead"))
                .unless(
                        !holders.contains(reader) || !step.open().isEmpty(),
                        () -> new NotAllowed("problem.step.not-yours"));
    }

    /** Whether its director can give it to somebody. */
    Permission assignable() {
        return Permission.granted()
                .unless(revision != null, () -> new StateConflict("problem.revision.not-assignable"))
                .and(whilePending())
                .unless(holders.isEmpty(), () -> new StateConflict("problem.step.not-assignable"));
    }

    private Permission whilePending() {

        return initiative
                .status()
                .workPermission()
                .unless(needsRevision(), () -> StateConflict.harmless("problem.step.needs-revision"))
                .and(WritablePhases.permission(initiative, phase))
                .unless(step.state().isFinished(), () -> StateConflict.harmless("problem.step." + step.state()));
    }

    /** Its task, its draft, or else the page that only shows it. */
    public String url() {
        if (!permissionToDraft().isGranted()) {
            return step.path();
        }
        return ownTask == null ? step.path() + "/draft" : "/tasks/" + ownTask.id();
    }

    public String dossierPage() {
        return "/initiatives/" + initiative.id() + "/dossier?phase=" + phase + "#" + step.form();
    }

    /** The page that lists it. */
    public String phasePage() {
        return revision == null ? PhaseView.path(initiative, phase) : revision.path();
    }

    /** Whether it belongs to an approved strategy, and no open revision has it. */
    public boolean needsRevision() {
        return revision == null
                && phase == Phase.STRATEGY
                && initiative.hasApprovedStrategy()
                && StrategyRevision.FORMS.contains(step.form());
    }
}
