package org.hito.request.process;

import java.time.Clock;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.TeamRole;
import org.hito.platform.community.WorkingDays;
import org.hito.request.Request;
import org.hito.request.RequestOutcomes;
import org.hito.request.RequestTable;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.hito.workflow.task.page.TaskAside;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Links the user tasks of a {@link Request} (a run of a chamber-defined process) to the request's initiative, name and page. */
@Component
class RequestTasks implements TaskScopes, TaskSubjects, TaskAside {

    /** Working days for a step whose model sets no due date. */
    private static final int TERM = 5;

    private final RequestTable requests;
    private final WorkingDays days;
    private final MessageSource messages;
    private final Clock clock;
    private final ObjectProvider<RequestOutcomes> outcomes;

    RequestTasks(
            RequestTable requests,
            WorkingDays days,
            MessageSource messages,
            Clock clock,
            ObjectProvider<RequestOutcomes> outcomes) {
        this.requests = requests;
        this.days = days;
        this.messages = messages;
        this.clock = clock;
        this.outcomes = outcomes;
    }

    @Override
    public Set<String> processes() {
        return Set.of();
    }

    @Override
    public boolean handlesOwnProcess(String businessKey) {
        return requests.ofProcess(businessKey).isPresent();
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        Request request = requests.ofProcess(businessKey).orElseThrow();
        Map<String, UUID> holders = Arrays.stream(TeamRole.values())
                .collect(Collectors.toMap(TeamRole::modelName, role -> request.initiative()));
        return new TaskScope(
                request.initiative(),
                null,
                days.endOfWorkingDay(TERM, clock.instant()),
                holders,
                Map.of(),
                request.requester());
    }

    @Override
    public boolean covers(String process) {
        return TaskAssignment.isOwn(process);
    }

    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return TaskSubjects.byKey(
                businessKeys, ids -> requests.all(ids).stream().collect(Collectors.toMap(Request::id, Request::title)));
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        if (!covers(task.process())) {
            return List.of();
        }
        String heading = text("audit.record.request");
        return requests.ofProcess(task.businessKey()).stream()
                .flatMap(it -> Stream.concat(
                        sendBacks(it),
                        Stream.of(new Section(heading, true, List.of(new Line(it.title(), null, it.path()))))))
                .toList();
    }

    /** Whoever holds a task of a request follows it. The newest reasons come first. */
    private Stream<Section> sendBacks(Request request) {
        List<Line> lines = outcomes.getObject().sendBacks(request).stream()
                .sorted(Comparator.comparing(RequestOutcomes.SendBack::at).reversed())
                .flatMap(back -> Stream.concat(
                        back.reasons().stream().map(it -> new Line(it, back.step(), null)),
                        back.otherRemarks().stream()
                                .map(it -> new Line(it.text(), text(it.side().key()), null))))
                .toList();
        return lines.isEmpty() ? Stream.empty() : Stream.of(new Section(text("requests.send-backs"), true, lines));
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
