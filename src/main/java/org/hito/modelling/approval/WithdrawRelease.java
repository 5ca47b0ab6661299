package org.hito.modelling.approval;

import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.ReasonRequest;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.round.lifecycle.InitiativeRoundUpdater;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * Withdraws a model release (a version of the chamber's processes and forms) from the council's written vote, which
 * ends without a decision. Ballots that were cast stay on record.
 */
@CommandRoute(
        name = "withdraw-model-release",
        summary = "Withdraw a release from the council's written vote",
        page = "/model-releases/{id}/withdraw",
        may = "withdraw",
        errors = CommandRoute.Errors.ALL,
        notice = "model-vote.withdrawn")
@Irreversible("confirm.withdraw-model-release")
class WithdrawRelease implements InputCommand<ModelRelease, ReasonRequest, ModelRelease>, SubjectLoader<ModelRelease> {

    private final ModelReleases releases;
    private final InitiativeRoundUpdater rounds;
    private final ReleaseMatter matter;
    private final People people;

    WithdrawRelease(ModelReleases releases, InitiativeRoundUpdater rounds, ReleaseMatter matter, People people) {
        this.releases = releases;
        this.rounds = rounds;
        this.matter = matter;
        this.people = people;
    }

    /** Takes no lock. The round must be locked before the release, as it is for the deciding ballot. */
    @Override
    public ModelRelease find(Target target) {
        return releases.find(target);
    }

    @Override
    public String title(ModelRelease release) {
        return release.description();
    }

    @Override
    public String page(ModelRelease release) {
        return release.path();
    }

    @Override
    public Permission permission(ModelRelease release) {
        return people.permission(Role.ADMINISTRATOR)
                .unless(
                        release.status() != ReleaseStatus.SUBMITTED,
                        () -> new StateConflict("problem.model-release-status"));
    }

    @Override
    public Permission precondition(ModelRelease release) {
        UUID item = release.item();
        return Permission.granted()
                .unless(
                        item == null || !rounds.canBeTakenBack(item),
                        () -> new StateConflict("problem.model-vote-not-open"));
    }

    @Override
    public ModelRelease execute(ModelRelease release, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        rounds.recall(Objects.requireNonNull(release.item()), grounds);
        return matter.end(release, ReleaseStatus.WITHDRAWN);
    }
}
