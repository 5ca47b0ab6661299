package org.hito.creation.revision.web;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.council.round.Remark;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Outcome;
import org.hito.creation.revision.DraftedStep;
import org.hito.creation.revision.RevisionChanges;
import org.hito.creation.revision.RevisionComparison;
import org.hito.creation.revision.RevisionDrafts;
import org.hito.creation.revision.RevisionGrounds;
import org.hito.creation.revision.RevisionSteps;
import org.hito.creation.revision.RevisionSubmission;
import org.hito.creation.revision.StrategyRevision;
import org.hito.creation.revision.VisibleRevisions;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.AsOfTime;
import org.hito.workflow.task.command.TextDrafts.TextDraft;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the page and the JSON of a revision that the current user may see. */
@Component
class RevisionViews implements ApiView<StrategyRevision, RevisionJson> {

    private final VisibleRevisions revisions;
    private final InitiativeAccess access;
    private final RevisionSteps steps;
    private final RevisionDrafts drafts;
    private final RevisionComparison comparison;
    private final RoundList rounds;
    private final RoundAccess roundAccess;
    private final Commands commands;
    private final MessageSource messages;
    private final RevisionGrounds grounds;

    RevisionViews(
            VisibleRevisions revisions,
            InitiativeAccess access,
            RevisionSteps steps,
            RevisionDrafts drafts,
            RevisionComparison comparison,
            RoundList rounds,
            RoundAccess roundAccess,
            Commands commands,
            MessageSource messages,
            RevisionGrounds grounds) {
        this.revisions = revisions;
        this.access = access;
        this.steps = steps;
        this.drafts = drafts;
        this.comparison = comparison;
        this.rounds = rounds;
        this.roundAccess = roundAccess;
        this.commands = commands;
        this.messages = messages;
        this.grounds = grounds;
    }

    @Override
    public RevisionJson view(StrategyRevision revision) {
        Initiative initiative = access.visible(revision.initiative());
        List<String> may = commands.may(revision);
        return new RevisionJson(
                revision.id(),
                revision.initiative(),
                revision.number(),
                revision.status(),
                access.sight(initiative).submittedOnly() ? List.of() : revision.steps(),
                revision.openedAt(),
                revision.endedAt(),
                round(revision).map(Round::id).orElse(null),
                revisions.submissions(initiative, revision).stream()
                        .map(RevisionJson.Submission::of)
                        .toList(),
                showsDrafts(initiative, revision) ? DraftedStep.version(drafts.of(initiative, revision)) : null,
                groundsDraft(revision, may).map(TextDraft::text).orElse(null),
                may);
    }

    /** @param chosen the submission to show, or null for the newest state */
    RevisionView page(Initiative initiative, StrategyRevision revision, @Nullable RevisionSubmission chosen) {
        List<RevisionSubmission> submissions = revisions.submissions(initiative, revision);
        RevisionSubmission last = submissions.isEmpty() ? null : submissions.getLast();
        RevisionSubmission submission = chosen == null ? last : chosen;
        Optional<RevisionChanges> submitted = Optional.ofNullable(submission).flatMap(comparison::of);
        Optional<Round> round = submission == null
                ? round(revision)
                : rounds.last(submission.item()).filter(roundAccess::sees);
        List<Remark> remarks =
                round.filter(it -> submission != null).map(this::remarks).orElse(List.of());
        UUID roundId = round.map(Round::id).orElse(null);
        if (chosen != null || !showsDrafts(initiative, revision)) {
            return new RevisionView(
                    revision,
                    roundId,
                    remarks,
                    List.of(),
                    submitted.orElse(null),
                    submission,
                    submissions,
                    List.of(),
                    null,
                    "",
                    null,
                    List.of());
        }
        List<DraftedStep> drafted = drafts.of(initiative, revision);
        List<String> may = commands.may(revision);
        Optional<TextDraft> typed = groundsDraft(revision, may);
        return new RevisionView(
                revision,
                roundId,
                remarks,
                drafted,
                drafts.preview(initiative.id(), drafted),
                null,
                submissions,
                may.contains("steps") ? steps.options(initiative.id(), revision) : List.of(),
                revision.editable(initiative).denial().orElse(null),
                typed.map(TextDraft::text)
                        .or(() -> submitted.map(RevisionChanges::grounds))
                        .orElse(""),
                typed.map(TextDraft::savedAt).orElse(null),
                may);
    }

    private Optional<TextDraft> groundsDraft(StrategyRevision revision, List<String> may) {
        return may.contains("submit") && AsOfTime.read() == null ? grounds.find(revision) : Optional.empty();
    }

    /** Drafts have no past, and auditors do not read them. */
    private boolean showsDrafts(Initiative initiative, StrategyRevision revision) {
        return revision.status().editable()
                && AsOfTime.read() == null
                && access.sight(initiative) == InitiativeAccess.Sight.TEAM;
    }

    private Optional<Round> round(StrategyRevision revision) {
        return Optional.ofNullable(revision.item()).flatMap(rounds::last).filter(roundAccess::sees);
    }

    private List<Remark> remarks(Round round) {
        Outcome outcome = round.end().outcome();
        Locale locale = LocaleContextHolder.getLocale();
        return outcome == Outcome.RETURNED || outcome == Outcome.REJECTED
                ? round.remarksBySide(key -> messages.getMessage(key, null, locale))
                : List.of();
    }
}
