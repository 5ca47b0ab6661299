package org.hito.request;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.initiative.Team;
import org.hito.workflow.task.AnswerDifference;
import org.hito.workflow.task.AnswerDifferences;
import org.hito.workflow.task.InAppNotifications;
import org.hito.workflow.task.ReplacedAnswer;
import org.hito.workflow.task.StepAnswers;
import org.hito.workflow.teamwork.Colleagues;
import org.hito.workflow.teamwork.ColleaguesAddressed;
import org.springframework.context.ApplicationEventPublisher;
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

    RequesterNotifier(
            Team team,
            Colleagues colleagues,
            StepAnswers answers,
            AnswerDifferences differences,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events) {
        this.team = team;
        this.colleagues = colleagues;
        this.answers = answers;
        this.differences = differences;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
    }

    void changed(Request request, List<ReplacedAnswer> replaced) {
        if (!replaced.isEmpty()) {
            String changes = differences.of(request.initiative(), replaced).stream()
                    .map(AnswerDifference::line)
                    .map(RequestSummaryLines::oneLine)
                    .collect(Collectors.joining("; "));
            colleagues.send(
                    "request.changed",
                    request.initiative(),
                    List.of(request.requester()),
                    request.reference() + " · " + changes,
                    request.path());
        }
    }

    /** The mail also lists the answers to which the outcome applies. */
    void ended(Request request, String outcome) {
        if (!team.has(request.initiative(), request.requester())) {
            return;
        }
        inAppNotifications.put(
                List.of(InAppNotifications.key("person", request.requester())),
                RequestRecords.ENDED,
                Map.of("reference", request.reference(), "outcome", outcome, "path", request.path()),
                request.initiative());
        String key = request.id().toString();
        List<String> asked = RequestSummaryLines.of(answers.currentStart(key), answers.about(key));
        events.publishEvent(new ColleaguesAddressed(
                RequestRecords.ENDED,
                request.initiative(),
                Set.of(request.requester()),
                "",
                outcome.isEmpty() ? request.reference() : request.reference() + " · " + outcome,
                request.path(),
                String.join("; ", asked)));
    }
}
