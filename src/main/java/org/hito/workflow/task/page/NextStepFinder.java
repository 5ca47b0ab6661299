package org.hito.workflow.task.page;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskCaptions;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskQueries;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.step.StepOwners;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds what follows a completed task: the user's next task for the same record, or else a message about what others do now. */
@Component
public class NextStepFinder {

    private static final String SAID = "inbox.now.";

    /**
     * @param path the task that the current user can continue with, or else the page that lists the remaining work
     * @param said a message about what happens next, in the user's language
     */
    public record NextStep(String path, String said) {}

    /** Names the people whom an open task waits for. The module that knows the holders of all roles implements it. */
    public interface AssigneeNames {

        /** Their names, in order. */
        List<String> names(TaskRow open);
    }

    /** A longer list of names would not help. The limit is Hito's own choice. */
    private static final int MOST_NAMES = 3;

    private final MyTasks myTasks;
    private final TaskTable table;
    private final TaskForms forms;
    private final TaskNames names;
    private final TaskCaptions captions;
    private final ObjectProvider<AssigneeNames> assigneeNames;
    private final Audience audience;
    private final CurrentUser currentUser;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;
    private final StepOwners owners;
    private final Team team;
    private final TaskQueries queries;

    NextStepFinder(
            MyTasks myTasks,
            TaskTable table,
            TaskForms forms,
            TaskNames names,
            TaskCaptions captions,
            ObjectProvider<AssigneeNames> assigneeNames,
            Audience audience,
            CurrentUser currentUser,
            DateFormatter dateFormatter,
            MessageSource messages,
            StepOwners owners,
            Team team,
            TaskQueries queries) {
        this.myTasks = myTasks;
        this.table = table;
        this.forms = forms;
        this.names = names;
        this.captions = captions;
        this.assigneeNames = assigneeNames;
        this.audience = audience;
        this.currentUser = currentUser;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
        this.owners = owners;
        this.team = team;
        this.queries = queries;
    }

    /** @param done task that the acting person has just completed */
    public NextStep after(String done) {
        TaskRow row = myTasks.load(done).row();
        List<TaskRow> open = queries.openOf(row.businessKey(), null);
        UUID person = currentUser.person();
        UUID creating = row.createsInitiative() ? row.initiative() : null;
        Map<String, StepOwners.Owner> given = creating == null ? Map.of() : owners.byForm(creating);
        Optional<TaskRow> next = open.stream()
                .filter(it -> Stream.ofNullable(given.get(it.form()))
                        .allMatch(owner -> owner.person().equals(person)))
                .sorted(Comparator.comparing(it -> !given.containsKey(it.form())))
                .filter(this::offered)
                .findFirst();
        if (next.isPresent()) {
            return new NextStep("/tasks/" + next.get().id(), message("inbox.completed.next"));
        }
        String said = ahead(row, open)
                .map(it -> given.containsKey(it.form()) ? message("inbox.now", names.of(it)) : now(it))
                .orElseGet(() -> message("inbox.completed"));
        return new NextStep(
                creating != null && team.has(creating, person) ? "/initiatives/" + creating : "/inbox", said);
    }

    /** The task that others work on now. */
    private Optional<TaskRow> ahead(TaskRow done, List<TaskRow> open) {
        Instant since = done.doneAt();
        // The holder of a seat does not see the work that their answer starts.
        List<TaskRow> opened = since == null || done.seat() != null ? List.of() : queries.openedAfter(done, since);
        return opened.stream()
                .findFirst()
                .or(() -> open.stream()
                        .filter(it -> !ShippedModels.hasForm(it.form()))
                        .findFirst());
    }

    private boolean offered(TaskRow row) {
        UUID person = currentUser.person();
        return !row.held()
                && (row.assignee() == null || row.assignee().equals(person))
                && forms.handler(row.form()).map(FormHandler::offeredNext).orElse(true)
                && table.find(row.id())
                        .filter(it -> audience.includes(person, it.audience()))
                        .isPresent();
    }

    /** Steps whose deadline users want to know have their own message. */
    private String now(TaskRow opened) {
        String own = SAID + opened.kebab() + (opened.due() == null ? ".open" : "");
        String day = opened.due() == null ? "" : dateFormatter.day(opened.due());
        String text = messages.getMessage(own, new Object[] {day}, "", LocaleContextHolder.getLocale());
        return text == null || text.isEmpty() ? next(opened, day) : text;
    }

    /** Describes the next task: its subject, who does it and its due date, as far as they are known. */
    private String next(TaskRow opened, String day) {
        String about = captions.of(List.of(opened)).values().stream()
                .map(TaskCaptions.TaskCaption::textInInitiative)
                .collect(Collectors.joining());
        String name = names.of(opened) + (about.isEmpty() ? "" : ": " + about);
        List<String> who =
                assigneeNames.stream().flatMap(it -> it.names(opened).stream()).toList();
        String rest = Stream.concat(
                        who.size() > MOST_NAMES ? Stream.of() : who.stream(),
                        day.isEmpty() ? Stream.of() : Stream.of(message("inbox.follows.until", day)))
                .collect(Collectors.joining(", "));
        return rest.isEmpty() ? message("inbox.now", name) : message("inbox.follows", name, rest);
    }

    private String message(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
