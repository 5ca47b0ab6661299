package org.hito.request;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds whom open requests wait for, and whether they are overdue. The number of queries does not depend on that of the requests. */
@Component
class RequestHolders {

    /** @param names of the people who can do an open step, and of the council while it votes */
    record Holders(List<String> names, boolean overdue) {

        static final Holders NONE = new Holders(List.of(), false);
    }

    private final TaskOperations tasks;
    private final RequestDocuments documents;
    private final People people;
    private final MessageSource messages;
    private final Clock clock;

    RequestHolders(
            TaskOperations tasks, RequestDocuments documents, People people, MessageSource messages, Clock clock) {
        this.tasks = tasks;
        this.documents = documents;
        this.people = people;
        this.messages = messages;
        this.clock = clock;
    }

    Map<UUID, Holders> of(List<Request> requests) {
        List<Request> open = requests.stream()
                .filter(it -> it.status() == RequestStatus.OPEN)
                .toList();
        if (open.isEmpty()) {
            return Map.of();
        }
        Set<String> keys = open.stream().map(it -> it.id().toString()).collect(Collectors.toSet());
        List<TaskRow> steps = tasks
                .openIn(open.stream().map(Request::initiative).collect(Collectors.toSet()))
                .stream()
                .filter(it -> keys.contains(it.businessKey()))
                .toList();
        Map<String, Set<UUID>> holders = tasks.namedHolders(steps);
        Map<UUID, PersonView> known =
                people.all(holders.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        Set<UUID> inVote =
                documents.awaitingCouncil(open.stream().map(Request::id).toList());
        String council = messages.getMessage("requests.with-council", null, LocaleContextHolder.getLocale());
        Map<UUID, Holders> found = new HashMap<>();
        for (Request request : open) {
            List<TaskRow> own = steps.stream()
                    .filter(it -> it.businessKey().equals(request.id().toString()))
                    .toList();
            Stream<String> names = own.stream()
                    .flatMap(it -> holders.getOrDefault(it.id(), Set.of()).stream())
                    .map(known::get)
                    .filter(Objects::nonNull)
                    .map(PersonView::displayName)
                    .distinct()
                    .sorted();
            found.put(
                    request.id(),
                    new Holders(
                            Stream.concat(names, Stream.of(council).filter(it -> inVote.contains(request.id())))
                                    .toList(),
                            own.stream().anyMatch(this::isOverdue)));
        }
        return found;
    }

    boolean isOverdue(TaskRow task) {
        return !task.held() && task.due() != null && task.due().isBefore(clock.instant());
    }
}
