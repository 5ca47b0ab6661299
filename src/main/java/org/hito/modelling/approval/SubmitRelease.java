package org.hito.modelling.approval;

import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.ReasonRequest;
import org.hito.council.body.Bodies;
import org.hito.council.round.RoundList;
import org.hito.council.round.matter.PutToVote;
import org.hito.modelling.comparison.ReleaseComparison;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * Submits a draft model release (a version of the chamber's processes and forms) for approval. It freezes the draft and
 * opens a written vote of the community's promoter council.
 */
@CommandRoute(
        name = "submit-model-release",
        summary = "Freeze a draft and open a written vote of the promoter council on it",
        page = "/model-releases/{id}/submit",
        optionalBody = true,
        may = "submit",
        errors = CommandRoute.Errors.ALL,
        notice = "model-vote.submitted")
@Irreversible("confirm.submit-model-release")
class SubmitRelease implements InputCommand<ModelRelease, ReasonRequest, SubmitRelease.SubmittedRelease> {

    /** @param round the id of the written vote */
    public record SubmittedRelease(UUID id, ReleaseStatus status, String hash, UUID round) {}

    private final ModelReleases releases;
    private final ReleaseVoteTextBuilder releaseVoteTextBuilder;
    private final Bodies bodies;
    private final PutToVote putToVote;
    private final RoundList rounds;
    private final ReleaseComparison comparison;

    SubmitRelease(
            ModelReleases releases,
            ReleaseVoteTextBuilder releaseVoteTextBuilder,
            Bodies bodies,
            PutToVote putToVote,
            RoundList rounds,
            ReleaseComparison comparison) {
        this.releases = releases;
        this.releaseVoteTextBuilder = releaseVoteTextBuilder;
        this.bodies = bodies;
        this.putToVote = putToVote;
        this.rounds = rounds;
        this.comparison = comparison;
    }

    @Override
    public Permission permission(ModelRelease release) {
        return releases.mayEdit(release);
    }

    @Override
    public Permission precondition(ModelRelease release) {
        return releases.withoutProblems(release)
                .unless(
                        comparison.isUnchanged(release),
                        () -> StateConflict.harmless("problem.model-release-unchanged"));
    }

    @Override
    public SubmittedRelease execute(ModelRelease release, ReasonRequest input, InputCheck check) {
        String reasons = check.optionalGrounds(input.grounds());
        check.validate();
        UUID council = bodies.communityCouncil()
                .filter(bodies::canDecide)
                .orElseThrow(() -> new StateConflict("problem.model-vote-no-council"));
        UUID item = putToVote.execute(releaseVoteTextBuilder.about(release, council, reasons));
        ModelRelease submitted = releases.submit(release.id(), item);
        return new SubmittedRelease(
                submitted.id(),
                submitted.status(),
                submitted.hash(),
                rounds.last(item).orElseThrow().id());
    }
}
