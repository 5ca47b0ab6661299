package org.hito.modelling.release;

import java.time.Clock;
import java.util.List;
import java.util.SortedMap;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.auditevent.ModellingAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.ModelDeployment;

/**
 * Activates a model release (a version of the chamber's processes and forms), so that new process instances use it.
 * Going back to a release that was active before needs no council vote.
 */
@CommandRoute(
        name = "activate-model-release",
        summary = "Activate a release, or go back to one that was active before",
        page = "/model-releases/{id}/activate",
        may = "activate",
        errors = CommandRoute.Errors.ALL,
        notice = "model-release.activated")
@Irreversible("confirm.activate-model-release")
public class ActivateRelease implements ButtonCommand<ModelRelease, ModelRelease> {

    private final ModelReleases releases;
    private final ModelDeployment deployment;
    private final ApprovalSetting approval;
    private final People people;
    private final Clock clock;
    private final ReleaseCouncilNotifier notifier;
    private final ActivationWarnings warnings;

    ActivateRelease(
            ModelReleases releases,
            ModelDeployment deployment,
            ApprovalSetting approval,
            People people,
            Clock clock,
            ReleaseCouncilNotifier notifier,
            ActivationWarnings warnings) {
        this.releases = releases;
        this.deployment = deployment;
        this.approval = approval;
        this.people = people;
        this.clock = clock;
        this.notifier = notifier;
        this.warnings = warnings;
    }

    @Override
    public Permission permission(ModelRelease release) {
        boolean awaitsApproval = release.status() == ReleaseStatus.SUBMITTED
                || (release.status() == ReleaseStatus.DRAFT && approval.isVoteRequired());
        return people.permission(Role.ADMINISTRATOR)
                .unless(awaitsApproval, () -> new StateConflict("problem.model-release-not-approved"))
                .and(release.mayBecome(ReleaseStatus.ACTIVE));
    }

    @Override
    public Permission precondition(ModelRelease release) {
        return releases.withoutProblems(release);
    }

    @Override
    public List<String> consequences(ModelRelease release, Target target) {
        return warnings.beforeActivating(release);
    }

    @Override
    public ModelRelease execute(ModelRelease release) {
        SortedMap<String, byte[]> files = releases.ownFiles(release.id());
        if (!ReleaseFiles.hash(files).equals(release.hash())) {
            throw new StateConflict("problem.model-release-altered");
        }
        String event = release.status() == ReleaseStatus.DRAFT
                ? ModellingAuditEvents.MODEL_RELEASE_ACTIVATED_WITHOUT_VOTE
                : ReleaseStatus.ACTIVE.event();
        ModelRelease active = releases.markActive(release, clock.instant(), event);
        deployment.activate(files);
        if (release.status() != ReleaseStatus.APPROVED) {
            notifier.activatedWithoutVote(active);
        }
        return active;
    }
}
