package org.hito.creation.revision;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.council.round.matter.PutToVote;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.Permission;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.CanonicalJson;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/** Freezes a revision and puts it before the promoter council, as a strategic matter for which no process waits. */
@CommandRoute(
        name = SubmitRevision.NAME,
        summary = "Put a revision of the strategy before the promoter council; for the director",
        page = "/initiatives/{id}/strategy-revisions/{revision}/submit",
        operation = "submitStrategyRevision",
        errors = CommandRoute.Errors.ALL,
        may = "submit",
        notice = "revision.submitted")
@Order(2)
public class SubmitRevision implements InputCommand<StrategyRevision, SubmitRevision.Input, None> {

    @Schema(name = "StrategyRevisionGrounds")
    public record Input(
            @Schema(requiredMode = Schema.RequiredMode.REQUIRED) @Nullable
            String grounds,

            @Schema(
                    description =
                            "The revision's version as you last read it. If its drafts have changed since, the answer is 409")
            @Nullable
            String version) {}

    public static final String NAME = "submit-strategy-revision";

    private final Initiatives initiatives;
    private final RevisionDrafts drafts;
    private final RevisionSubmissions submissions;
    private final RevisionQuestions questions;
    private final PutToVote putToVote;
    private final RevisionWriter writer;
    private final PlausibilityWarnings warnings;
    private final JsonMapper json;
    private final Clock clock;
    private final RevisionGrounds draftedGrounds;
    private final VisibleRevisions revisions;

    SubmitRevision(
            Initiatives initiatives,
            RevisionDrafts drafts,
            RevisionSubmissions submissions,
            RevisionQuestions questions,
            PutToVote putToVote,
            RevisionWriter writer,
            PlausibilityWarnings warnings,
            JsonMapper json,
            Clock clock,
            RevisionGrounds draftedGrounds,
            VisibleRevisions revisions) {

        this.initiatives = initiatives;
        this.drafts = drafts;
        this.submissions = submissions;
        this.questions = questions;
        this.putToVote = putToVote;
        this.writer = writer;
        this.warnings = warnings;
        this.json = json;
        this.clock = clock;
        this.draftedGrounds = draftedGrounds;
        this.revisions = revisions;
    }

    @Override
    public Permission permission(StrategyRevision revision) {
        return draftedGrounds
                .permission(revision)
                .unless(
                        initiatives.get(revision.initiative()).body() == null,
                        () -> new StateConflict("problem.no-deciding-body"));
    }

    /** The page sends its own version, so that a refused form is recognised and filled in again. */
    @Override
    public Input fromPage(Target target) {
        return new Input(target.parameter("grounds"), target.parameter("_seen"));
    }

    @Override
    public void saveDraft(Target target) {
        StrategyRevision revision = revisions.find(target);
        if (draftedGrounds.permission(revision).isGranted()) {
            draftedGrounds.saveFromPage(revision, target);
        }
    }

    @Override
    public None execute(StrategyRevision revision, Input input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Initiative initiative = initiatives.get(revision.initiative());
        List<DraftedStep> drafted = drafts.of(initiative, revision);
        if (StringUtils.hasText(input.version())
                && !DraftedStep.version(drafted).equals(input.version())) {
            throw StateConflict.harmless("problem.revision.changed-meanwhile");
        }
        RevisionContent content = drafts.accept(drafted, grounds);
        if (content.steps().isEmpty()) {
            warnings.raise("REVISION_UNCHANGED");
        }
        int number = submissions.of(revision).size() + 1;
        String frozen = CanonicalJson.of(json.valueToTree(content));
        UUID item =
                putToVote.execute(questions.of(initiative, revision, number, content, DigestUtils.sha256Hex(frozen)));
        writer.submit(
                revision,
                new RevisionSubmission(initiative.id(), revision.id(), number, item, frozen, clock.instant()));
        return None.NONE;
    }
}
