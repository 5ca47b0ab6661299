package org.hito.dashboard.story;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.item.Item;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundSummaries;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.creation.CreationAuditEvents;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.initiative.Phase;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearMatters;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The lines about what the council decided: milestones, revisions of the strategy, and each year's plan and report. */
@Component
class CouncilEvents {

    private static final Set<String> REVISIONS = Set.of(
            CreationAuditEvents.REVISION_APPROVED,
            CreationAuditEvents.REVISION_RETURNED,
            CreationAuditEvents.REVISION_REJECTED);

    static final Set<String> EVENTS = Stream.concat(
                    REVISIONS.stream(),
                    Stream.of(
                            SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED,
                            CreationAuditEvents.MILESTONE_DECIDED,
                            OperationAuditEvents.YEAR_DECIDED))
            .collect(Collectors.toUnmodifiableSet());

    private final RoundList rounds;
    private final RoundSummaries summaries;
    private final YearMatters yearMatters;
    private final StoryTexts texts;

    CouncilEvents(RoundList rounds, RoundSummaries summaries, YearMatters yearMatters, StoryTexts texts) {
        this.rounds = rounds;
        this.summaries = summaries;
        this.yearMatters = yearMatters;
        this.texts = texts;
    }

    /** @param readsReasons whether the user reads the members' reasons, as the team and auditors do */
    Stream<StoryLine> lines(UUID initiative, List<DescribedEntry> entries, boolean readsReasons) {
        List<DescribedEntry> own = entries.stream()
                .filter(it -> EVENTS.contains(it.entry().event()))
                .toList();
        Map<String, Round> latest =
                rounds
                        .visibleOn(own.stream()
                                .flatMap(it -> Ids.find(it.entry().text("item")).stream())
                                .toList())
                        .stream()
                        .collect(Collectors.toMap(
                                it -> it.item().id().toString(),
                                it -> it,
                                BinaryOperator.maxBy(Comparator.comparingInt(Round::number))));
        Map<UUID, YearDocument.Kind> kinds = yearMatters.kinds(initiative);
        return own.stream()
                .map(it -> Optional.ofNullable(latest.get(it.entry().text("item")))
                        .flatMap(round ->
                                line(it.entry(), round, kinds.get(round.item().id()), readsReasons))
                        .orElseGet(() -> StoryLine.of(it, "DECIDED")));
    }

    private Optional<StoryLine> line(
            HistoryEntry entry, Round round, YearDocument.@Nullable Kind kind, boolean readsReasons) {
        RoundSummaries.Summary summary = summaries.of(round);
        String subject = subject(entry, round.item(), kind);
        if (entry.event().equals(SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED)) {
            String text = texts.text("story.submitted", subject, round.item().submission());
            return Optional.of(StoryLine.of(entry, text, List.of(), summary.page(), "SUBMITTED"));
        }
        Outcome outcome = round.end().outcome();
        List<String> details = Stream.of(
                        Stream.ofNullable(summary.tally()),
                        Stream.ofNullable(summary.dispute()),
                        readsReasons ? reason(round) : Stream.<String>empty(),
                        kind == YearDocument.Kind.PLAN && isApproval(outcome)
                                ? texts.quote("story.goal", entry.text("goal"))
                                : Stream.<String>empty())
                .flatMap(it -> it)
                .toList();
        return texts.find("story.decided." + outcome, subject)
                .map(it -> StoryLine.of(entry, it, details, summary.page(), summary.status()));
    }

    private String subject(HistoryEntry entry, Item item, YearDocument.@Nullable Kind kind) {
        if (REVISIONS.contains(entry.event())) {
            return texts.text("story.revision", entry.text("number"));
        }
        if (kind != null) {
            return texts.text("story.year." + kind, entry.text("year"));
        }
        Phase phase = item.phase();
        return phase == null
                ? "«" + item.title() + "»"
                : texts.text("story.milestone", phase.ordinal() + 1, texts.text("Phase." + phase));
    }

    /** The first reason of those who voted against. */
    private Stream<String> reason(Round round) {
        return round.roll().stream()
                .filter(it -> !isApproval(round.end().outcome()))
                .flatMap(it -> Stream.ofNullable(it.counted()))
                .filter(it -> it.vote() == Vote.RETURN || it.vote() == Vote.REJECT)
                .flatMap(it -> texts.quote("story.member-reason", Objects.toString(it.grounds(), "")))
                .limit(1);
    }

    private static boolean isApproval(@Nullable Outcome outcome) {
        return outcome == Outcome.APPROVED || outcome == Outcome.APPROVED_WITH_CONDITIONS;
    }
}
