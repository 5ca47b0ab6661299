package org.hito.creation.revision.web;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.Remark;
import org.hito.creation.revision.DraftedStep;
import org.hito.creation.revision.RevisionChanges;
import org.hito.creation.revision.RevisionGrounds;
import org.hito.creation.revision.RevisionSteps;
import org.hito.creation.revision.RevisionSubmission;
import org.hito.creation.revision.StrategyRevision;
import org.hito.platform.problem.ProblemException;
import org.hito.workflow.draft.FormDraftView;
import org.jspecify.annotations.Nullable;

/**
 * A revision as one reader's page shows it.
 *
 * @param round the last vote on it, if the reader may see it
 * @param remarks the council's reasons for returning or rejecting it
 * @param drafted its steps, for the team while it is open
 * @param changes the drafts while the team can edit them, and else the last submission that the reader may read
 * @param submission the submission that the changes come from
 * @param obstacle why the team cannot edit it now
 */
record RevisionView(
        StrategyRevision revision,
        @Nullable UUID round,
        List<Remark> remarks,
        List<DraftedStep> drafted,
        @Nullable RevisionChanges changes,
        @Nullable RevisionSubmission submission,
        List<RevisionSubmission> submissions,
        List<RevisionSteps.Option> options,
        @Nullable ProblemException obstacle,
        String grounds,
        @Nullable Instant groundsSavedAt,
        List<String> may) {

    public boolean may(String command) {
        return may.contains(command);
    }

    public String version() {
        return DraftedStep.version(drafted);
    }

    public String groundsBase() {
        return RevisionGrounds.base(grounds);
    }

    public FormDraftView groundsDraft() {
        return new FormDraftView(null, groundsSavedAt, false, false, List.of(), List.of(), List.of(), List.of());
    }

    public boolean isEarlierSubmission() {
        return submission != null && !submission.item().equals(revision.item());
    }
}
