package org.hito.creation.revision.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.hito.command.InputCheck;
import org.hito.command.InputChecks;
import org.hito.command.NotACommand;
import org.hito.command.ReasonRequest;
import org.hito.council.comparison.ValueDifference;
import org.hito.creation.revision.RevisionChanges;
import org.hito.creation.revision.RevisionComparison;
import org.hito.creation.revision.RevisionGrounds;
import org.hito.creation.revision.RevisionSubmission;
import org.hito.creation.revision.StrategyRevision;
import org.hito.creation.revision.SubmitRevision;
import org.hito.creation.revision.VisibleRevisions;
import org.hito.form.FormValue;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Reads the revisions of an initiative's strategy, and saves the draft of their reason. */
@RestController
@RequestMapping("/api/initiatives/{id}/strategy-revisions")
class RevisionApi {

    @Schema(name = "StrategyRevisionContent")
    record ContentJson(String grounds, List<StepJson> steps, String sha256) {}

    /** @param changes the differences from the answers that were in force */
    @Schema(name = "StrategyRevisionStep")
    record StepJson(String step, String title, List<ValueDifference> changes, List<FormValue> values) {}

    private final InitiativeAccess access;
    private final VisibleRevisions revisions;
    private final RevisionComparison comparison;
    private final RevisionViews views;
    private final RevisionGrounds grounds;
    private final InputChecks checks;

    RevisionApi(
            InitiativeAccess access,
            VisibleRevisions revisions,
            RevisionComparison comparison,
            RevisionViews views,
            RevisionGrounds grounds,
            InputChecks checks) {
        this.access = access;
        this.revisions = revisions;
        this.comparison = comparison;
        this.views = views;
        this.grounds = grounds;
        this.checks = checks;
    }

    @GetMapping
    @Operation(summary = "List the revisions of an initiative's strategy, the newest first")
    PageOf<RevisionJson> strategyRevisions(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(
                        revisions.of(access.visible(Ids.ofInitiative(id))),
                        after,
                        PageLimit.of(limit),
                        StrategyRevision::id)
                .map(views::view);
    }

    @GetMapping("/{revision}")
    @Operation(summary = "Get a revision of the strategy")
    RevisionJson strategyRevision(@PathVariable String id, @PathVariable String revision) {
        return views.view(revisions.get(id, revision));
    }

    @PostMapping("/{revision}/draft")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @Operation(summary = "Save a draft of the reason for a strategy revision; for the director")
    void saveStrategyRevisionDraft(
            @PathVariable String id, @PathVariable String revision, @RequestBody ReasonRequest sent) {
        StrategyRevision found = revisions.get(id, revision);
        grounds.permission(found).require();
        InputCheck check = checks.start(SubmitRevision.NAME, sent);
        String text = check.grounds(sent.grounds());
        check.validate();
        grounds.save(found, text);
    }

    @GetMapping("/{revision}/submissions/{number}")
    @Operation(summary = "Read what a submitted revision of the strategy changes, and why")
    ContentJson strategyRevisionSubmission(
            @PathVariable String id, @PathVariable String revision, @PathVariable String number) {
        RevisionSubmission submission = revisions.submission(revisions.get(id, revision), number);
        RevisionChanges changes =
                comparison.of(submission).orElseThrow(() -> new StateConflict("problem.revision.damaged"));
        return new ContentJson(
                changes.grounds(),
                changes.steps().stream()
                        .map(it -> new StepJson(it.form(), it.title(), it.changes(), it.values()))
                        .toList(),
                submission.sha256());
    }
}
