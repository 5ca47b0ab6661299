package org.hito.request;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.AnonymousRemark;
import org.hito.council.round.RoundAccess;
import org.hito.council.rule.Outcome;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.task.answer.DoneStep;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.task.answer.StepAnswers;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Works out the conditions and reasons of requests, and who has sent them back. */
@Component
public class RequestOutcomes {

    /**
     * One time that a request was sent back.
     *
     * @param by null for the council
     */
    public record SendBack(
            String step, @Nullable String by, Instant at, List<String> reasons, List<AnonymousRemark> otherRemarks) {}

    private final RequestVotes votes;
    private final FormEntries entries;
    private final Reviews reviews;
    private final FormRoles roles;
    private final DeployedForms forms;
    private final StepAnswers answers;
    private final MessageSource messages;
    private final RoundAccess access;

    RequestOutcomes(
            RequestVotes votes,
            FormEntries entries,
            Reviews reviews,
            FormRoles roles,
            DeployedForms forms,
            StepAnswers answers,
            MessageSource messages,
            RoundAccess access) {
        this.access = access;
        this.votes = votes;
        this.entries = entries;
        this.reviews = reviews;
        this.roles = roles;
        this.forms = forms;
        this.answers = answers;
        this.messages = messages;
    }

    /**
     * For the current user.
     *
     * @param follows selects the requests whose steps the user may read
     */
    Map<UUID, RequestOutcome> of(List<Request> requests, Predicate<Request> follows) {
        Map<UUID, List<CouncilAnswer>> decided =
                votes.readableAnswers(requests.stream().map(Request::id).toList());
        Map<String, List<FormEntry>> steps = entries.about(
                requests.stream().filter(follows).map(it -> it.id().toString()).toList());
        return requests.stream()
                .collect(Collectors.toMap(
                        Request::id,
                        it -> outcome(
                                it,
                                history(
                                        steps.getOrDefault(it.id().toString(), List.of()),
                                        decided.getOrDefault(it.id(), List.of()))),
                        (first, same) -> first));
    }

    /** For its requester, whoever has ended it. */
    RequestOutcome forRequester(Request request) {
        List<CouncilAnswer> decided = votes.of(request.id()).stream()
                .map(RequestVotes.Vote::round)
                .filter(it -> !access.isRecused(request.requester(), it.item().id()))
                .flatMap(it -> votes.answer(it).stream())
                .toList();
        return outcome(request, history(entries.about(request.id().toString()), decided));
    }

    /** Oldest first. For those who follow the request. */
    public List<SendBack> sendBacks(Request request) {
        List<FormEntry> all = entries.about(request.id().toString());
        RequestHistory history =
                history(all, votes.readableAnswers(List.of(request.id())).getOrDefault(request.id(), List.of()));
        Stream<FormEntry> refusals = Stream.concat(
                history.sendBacks().stream(),
                history.lastRefusal().filter(it -> request.status() == RequestStatus.OPEN).stream());
        Stream<SendBack> ofReviews = refusals.map(it -> {
            DoneStep step = answers.of(List.of(it), all).get(0);
            return new SendBack(step.title(), step.author(), it.at(), reasons(it), List.of());
        });
        Stream<SendBack> ofCouncil = history.votes().stream()
                .filter(it -> it.outcome() == Outcome.RETURNED)
                .map(it -> new SendBack(council(), null, it.at(), it.reasons(), it.otherRemarks()));
        return Stream.concat(ofReviews, ofCouncil)
                .sorted(Comparator.comparing(SendBack::at))
                .toList();
    }

    private RequestHistory history(List<FormEntry> steps, List<CouncilAnswer> decided) {
        return new RequestHistory(steps, decided, reviews::isRejection, reviews::isOfRequester);
    }

    private RequestOutcome outcome(Request request, RequestHistory history) {
        Optional<CouncilAnswer> vote = history.lastVote();
        boolean approved =
                request.status() == RequestStatus.ENDED && roles.approves(request.definition(), request.endEvent());
        boolean ended = request.status() == RequestStatus.ENDED;
        Optional<FormEntry> refusal = history.lastRefusal().filter(it -> ended);
        Optional<CouncilAnswer> deciding = vote.filter(it -> ended && refusal.isEmpty() && it.refuses() != approved);
        Stream<FormEntry> reviewed = approved
                ? history.lastOfEachStep().filter(it -> reviews.isReview(it) && !reviews.isRejection(it))
                : refusal.stream();
        List<String> reasons = Stream.concat(reviewed.map(this::reasons), deciding.map(CouncilAnswer::reasons).stream())
                .flatMap(List::stream)
                .distinct()
                .toList();
        return new RequestOutcome(
                vote.map(CouncilAnswer::outcome).orElse(null),
                vote.map(CouncilAnswer::conditions).orElse(List.of()),
                reasons,
                deciding.map(CouncilAnswer::otherRemarks).orElse(List.of()),
                deciding.isPresent(),
                approved ? unseenBy(history) : List.of(),
                approved,
                vote.map(CouncilAnswer::dispute).orElse(null));
    }

    private List<String> unseenBy(RequestHistory history) {
        return Stream.concat(
                        answers.of(history.unansweredSendBacks(), history.entries()).stream()
                                .map(DoneStep::title),
                        Stream.of(council()).filter(it -> history.passedTheCouncilBy()))
                .toList();
    }

    /** The texts that a reviewer has written. */
    private List<String> reasons(FormEntry review) {
        return FormField.flatten(
                        forms.in(review.deployment(), review.form()).schema().fields())
                .stream()
                .filter(it -> it.type() == FieldType.TEXTAREA && !it.readonly())
                .map(it -> review.data().path(it.key()).asString("").strip())
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private String council() {
        return messages.getMessage("requests.with-council", null, LocaleContextHolder.getLocale());
    }
}
