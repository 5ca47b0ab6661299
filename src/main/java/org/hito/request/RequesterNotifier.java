package org.hito.request;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Team;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.answer.AnswerDifferences;
import org.hito.workflow.task.answer.ReplacedAnswer;
import org.hito.workflow.task.answer.StepAnswers;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.teamwork.Colleagues;
import org.hito.workflow.teamwork.ColleaguesAddressed;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Tells the requester, while in the team, that somebody has changed the request, and how it has ended. */
@Component
class RequesterNotifier {

    private final Team team;
    private final Colleagues colleagues;
    private final StepAnswers answers;
    private final AnswerDifferences differences;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final RequestOutcomes outcomes;
    private final MessageSource messages;
    private final DateFormatter dateFormatter;

    RequesterNotifier(
            Team team,
            Colleagues colleagues,
            StepAnswers answers,
            AnswerDifferences differences,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            RequestOutcomes outcomes,
            MessageSource messages,
            DateFormatter dateFormatter) {
        this.team = team;
        this.colleagues = colleagues;
        this.answers = answers;
        this.differences = differences;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.outcomes = outcomes;
        this.messages = messages;
        this.dateFormatter = dateFormatter;
    }

    void changed(Request request, List<ReplacedAnswer> replaced) {
        if (!replaced.isEmpty()) {
            Supplier<String> changes = () -> differences.of(request.initiative(), replaced).stream()
                    .map(AnswerDifference::line)
                    .map(RequestSummaryLines::oneLine)
                    .collect(Collectors.joining("; "));
            colleagues.send(
                    "request.changed",
                    request.initiative(),
                    List.of(request.requester()),
                    () -> request.reference() + " · " + changes.get(),
                    request.path());
        }
    }

    /**
     * The mail also lists its conditions and reasons, and the answers to which it applies.
     *
     * @param request after its end
     *
     * @param label the outcome in a given language
     */
    void ended(Request request, String outcome, Function<Locale, String> label) {
        if (!team.has(request.initiative(), request.requester())) {
            return;
        }
        RequestOutcome result = outcomes.forRequester(request);
        inAppNotifications.put(
                List.of(InAppNotifications.key("person", request.requester())),
                result.approved() && !result.conditions().isEmpty()
                        ? "request.ended-with-conditions"
                        : RequestAuditEvents.ENDED,
                Map.of("reference", request.reference(), "outcome", outcome, "path", request.path()),
                request.initiative());
        String key = request.id().toString();

        events.publishEvent(new ColleaguesAddressed(
                RequestAuditEvents.ENDED,
                request.initiative(),
                Set.of(request.requester()),
                "",
                () -> outcome.isEmpty()
                        ? request.reference()
                        : request.reference() + " · "
                                + result.label(label.apply(LocaleContextHolder.getLocale()), messages),
                request.path(),
                () -> String.join("; ", RequestSummaryLines.of(answers.currentStart(key), answers.about(key))),
                () -> remarks(result)));
    }

    private String remarks(RequestOutcome result) {
        return Stream.of(
                        result.conditions().stream()
                                .map(it -> message("requests.mail.condition", it.text(), dateFormatter.day(it.due()))),
                        result.reasons().stream().map(it -> message("requests.mail.reason", it)),
                        result.otherRemarks().stream()
                                .map(it -> message(
                                        "requests.mail.remark",
                                        message(it.side().key()),
                                        it.text())))
                .flatMap(it -> it)
                .map(it -> it.replaceAll("\\s+", " "))
                .collect(Collectors.joining(" "));
    }

    private String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
