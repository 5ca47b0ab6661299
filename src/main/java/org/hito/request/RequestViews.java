package org.hito.request;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.council.round.AnonymousRemark;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.rule.Outcome;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.problem.NotFound;
import org.hito.request.RequestAmounts.RequestedAmount;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.answer.DoneStep;
import org.hito.workflow.task.answer.StepAnswers;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Builds the list and detail views of requests (runs of chamber-defined processes) for the current user. Council members see
 * only what was submitted to them.
 */
@Component
public class RequestViews implements ApiView<Request, RequestViews.RequestDetail> {

    /**
     * A request in a list.
     *
     * @param type the id of the process
     * @param name of the process, in the user's language
     * @param outcome the name of the end event that was reached, as the model words it
     * @param outcomeLabel the same in the user's language
     * @param holders whom an open request waits for: people by name, and the council while it votes
     * @param overdue whether one of its open steps is past its due date
     * @param amount the largest amount in its current answers; null if there is none, and outside the team and auditors
     * @param amountLabel the question that it answers
     * @param outcomeText the label, which also says if the approval has conditions
     * @param councilDecision that of the last decided vote, with its {@code conditions}, if the user may read that vote
     * @param reasons for the outcome, without their authors: those of its reviews, and of the side that won the vote
     * @param otherRemarks the reasons of dissenting votes, abstentions and secret ballots
     * @param correctionUnseenBy for an approved request, those who sent it back and never saw the correction
     */
    public record RequestSummary(
            UUID id,
            String reference,
            UUID initiative,
            String type,
            String name,
            String subject,
            UUID requester,
            String requesterName,
            Instant startedAt,
            RequestStatus status,
            @Nullable String outcome,
            @Nullable String outcomeLabel,
            @Nullable Instant endedAt,
            List<String> holders,
            boolean overdue,
            String initiativeName,
            @Nullable BigDecimal amount,
            String currency,
            String amountLabel,
            @Nullable String outcomeText,
            @Nullable Outcome councilDecision,
            List<DecidedCondition> conditions,
            List<String> reasons,
            List<AnonymousRemark> otherRemarks,
            List<String> correctionUnseenBy,
            @Nullable DisputeView dispute) {}

    /**
     * A vote of the council.
     *
     * @param round null if the user may not open it
     * @param paper the page with the answers as the council received them
     * @param decision null until the council has decided
     * @param outdated whether the answers in {@code changedSince} have changed since the council received them
     */
    public record RequestVote(
            int number,
            @Nullable UUID round,
            String paper,
            RoundStatus status,
            @Nullable Outcome decision,
            boolean outdated,
            List<AnswerDifference> changedSince,
            @Nullable DisputeView dispute) {}

    /**
     * A request with its steps. The first fields are those of {@link RequestSummary}.
     *
     * @param grounds why it was cancelled
     * @param steps the latest answers to each form
     */
    public record RequestDetail(
            UUID id,
            String reference,
            UUID initiative,
            String type,
            String name,
            String subject,
            UUID requester,
            String requesterName,
            Instant startedAt,
            RequestStatus status,
            @Nullable String outcome,
            @Nullable String outcomeLabel,
            @Nullable Instant endedAt,
            List<String> holders,
            boolean overdue,
            @Nullable String grounds,
            List<DoneStep> steps,
            List<RequestVote> votes,
            @Nullable String outcomeText,
            @Nullable Outcome councilDecision,
            List<DecidedCondition> conditions,
            List<String> reasons,
            List<AnonymousRemark> otherRemarks,
            List<String> correctionUnseenBy,
            @Nullable DisputeView dispute,
            List<RequestOutcomes.SendBack> sendBacks,
            boolean decidedByCouncil,
            List<String> may) {}

    private final Requests requests;
    private final StepAnswers answers;
    private final RequestDocuments documents;
    private final RequestVotes votes;
    private final Models models;
    private final People people;
    private final Commands commands;
    private final RequestHolders holders;
    private final RequestMatter submitted;
    private final RequestAmounts amounts;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final RequestOutcomes outcomes;
    private final MessageSource messages;

    RequestViews(
            Requests requests,
            StepAnswers answers,
            RequestDocuments documents,
            RequestVotes votes,
            Models models,
            People people,
            Commands commands,
            RequestHolders holders,
            RequestMatter submitted,
            RequestAmounts amounts,
            Initiatives initiatives,
            InitiativeAccess access,
            RequestOutcomes outcomes,
            MessageSource messages) {
        this.requests = requests;
        this.answers = answers;
        this.documents = documents;
        this.votes = votes;
        this.models = models;
        this.people = people;
        this.commands = commands;
        this.holders = holders;
        this.submitted = submitted;
        this.amounts = amounts;
        this.initiatives = initiatives;
        this.access = access;
        this.outcomes = outcomes;
        this.messages = messages;
    }

    public List<RequestSummary> summaries(List<Request> found) {
        var owners = initiatives.all(
                found.stream().map(Request::initiative).distinct().toList());
        Map<UUID, String> names = owners.stream().collect(Collectors.toMap(Initiative::id, Initiative::name));
        Map<UUID, InitiativeAccess.Sight> sights = access.sights(owners);
        Predicate<Request> follows = it -> sights.get(it.initiative()) == InitiativeAccess.Sight.AUDIT
                || sights.get(it.initiative()) == InitiativeAccess.Sight.TEAM;
        return summaries(
                found, names, amounts.of(found.stream().filter(follows).toList()), outcomes.of(found, follows));
    }

    private List<RequestSummary> summaries(
            List<Request> found,
            Map<UUID, String> names,
            Map<UUID, RequestedAmount> asked,
            Map<UUID, RequestOutcome> results) {
        Locale locale = LocaleContextHolder.getLocale();
        Map<UUID, PersonView> requesters =
                people.all(found.stream().map(Request::requester).toList());
        Map<UUID, RequestHolders.Holders> waiting = holders.of(found);
        return found.stream()
                .map(it -> {
                    RequestedAmount amount = asked.get(it.id());
                    RequestOutcome result = Objects.requireNonNull(results.get(it.id()));
                    String label =
                            it.endEvent() == null ? null : models.labelIn(it.definition(), it.endEvent(), locale);
                    return new RequestSummary(
                            it.id(),
                            it.reference(),
                            it.initiative(),
                            it.type(),
                            models.labelIn(it.definition(), it.type(), locale),
                            it.subject(),
                            it.requester(),
                            Objects.requireNonNull(requesters.get(it.requester()))
                                    .displayName(),
                            it.startedAt(),
                            it.status(),
                            it.outcome(),
                            label,
                            it.endedAt(),
                            waiting.getOrDefault(it.id(), RequestHolders.Holders.NONE)
                                    .names(),
                            waiting.getOrDefault(it.id(), RequestHolders.Holders.NONE)
                                    .overdue(),
                            names.getOrDefault(it.initiative(), ""),
                            amount == null ? null : amount.value(),
                            amount == null ? "" : amount.currency(),
                            amount == null ? "" : amount.label(),
                            label == null ? null : result.label(label, messages),
                            result.councilDecision(),
                            result.conditions(),
                            result.reasons(),
                            result.otherRemarks(),
                            result.correctionUnseenBy(),
                            DisputeView.of(result.dispute(), messages));
                })
                .toList();
    }

    @Override
    public RequestDetail view(Request request) {
        boolean follows = requests.follows(request);
        List<RequestVotes.Vote> shown = follows ? votes.of(request.id()) : votes.readable(request.id());
        // The detail has neither the name of the initiative nor an amount.
        Map<UUID, RequestOutcome> result = outcomes.of(List.of(request), it -> follows);
        RequestSummary summary =
                summaries(List.of(request), Map.of(), Map.of(), result).get(0);
        return new RequestDetail(
                summary.id(),
                summary.reference(),
                summary.initiative(),
                summary.type(),
                summary.name(),
                summary.subject(),
                summary.requester(),
                summary.requesterName(),
                summary.startedAt(),
                summary.status(),
                summary.outcome(),
                summary.outcomeLabel(),
                summary.endedAt(),
                summary.holders(),
                summary.overdue(),
                request.grounds(),
                follows
                        ? answers.about(request.id().toString())
                        : documents.steps(shown.getLast().paper()),
                shown.stream().map(it -> vote(request, it, follows)).toList(),
                summary.outcomeText(),
                summary.councilDecision(),
                summary.conditions(),
                summary.reasons(),
                summary.otherRemarks(),
                summary.correctionUnseenBy(),
                summary.dispute(),
                follows ? outcomes.sendBacks(request) : List.of(),
                Objects.requireNonNull(result.get(request.id())).byCouncil(),
                commands.may(request));
    }

    /** The council reads only what was put to it, so it learns which answers have changed but not their new values. */
    private RequestVote vote(Request request, RequestVotes.Vote vote, boolean follows) {
        List<AnswerDifference> changes = submitted.changedSince(request.initiative(), vote.paper()).stream()
                .map(it -> follows ? it : it.withoutValues())
                .toList();
        return new RequestVote(
                vote.paper().number(),
                votes.isReadable(vote) ? vote.round().id() : null,
                vote.paper().path(),
                vote.round().end().status(),
                vote.round().end().outcome(),
                !changes.isEmpty(),
                changes,
                votes.isReadable(vote) ? DisputeView.of(vote.round(), messages) : null);
    }

    /** The answers as the council received them for one vote. */
    public List<DoneStep> paper(Request request, String number) {
        return (requests.follows(request) ? votes.of(request.id()) : votes.readable(request.id()))
                .stream()
                        .map(RequestVotes.Vote::paper)
                        .filter(it -> String.valueOf(it.number()).equals(number))
                        .findFirst()
                        .map(documents::steps)
                        .orElseThrow(() -> new NotFound(Requests.NOT_FOUND));
    }
}
