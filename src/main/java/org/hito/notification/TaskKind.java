package org.hito.notification;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.TaskHandedOver;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.TaskThings;
import org.hito.workflow.task.TasksOfProcess;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Notifies the assignee or the candidates of a new task. */
@Component
class TaskKind implements NoticeKind {

    private static final String SESSION = "council-session";
    private static final String ASSIGNEE = "assignee";

    private final Outbox outbox;
    private final TasksOfProcess tasks;
    private final Initiatives initiatives;
    private final Readers readers;
    private final Models models;
    private final TaskThings things;

    TaskKind(
            Outbox outbox,
            TasksOfProcess tasks,
            Initiatives initiatives,
            Readers readers,
            Models models,
            TaskThings things) {
        this.outbox = outbox;
        this.tasks = tasks;
        this.initiatives = initiatives;
        this.readers = readers;
        this.models = models;
        this.things = things;
    }

    @Override
    public String name() {
        return "TASK";
    }

    @Override
    public int order() {
        return 10;
    }

    /** Skips ballots and session tasks, which the round's notification and the session's invitation cover. */
    @EventListener
    void on(TaskOpened task) {
        if ((task.seat() == null || task.inPerson()) && !task.process().equals(SESSION)) {
            outbox.put(this, task.task(), facts(task));
        }
    }

    @EventListener
    void on(TaskHandedOver handed) {
        Map<String, String> facts = facts(handed.task());
        facts.put(ASSIGNEE, handed.assignee().toString());
        outbox.put(this, handed.task().task(), facts);
    }

    static Map<String, String> facts(TaskOpened task) {
        Map<String, String> facts = new HashMap<>(Map.of(
                "process", task.process(),
                "instance", task.processInstance(),
                "element", task.element(),
                "audience", String.join(" ", task.audience())));
        if (task.initiative() != null) {
            facts.put("initiative", task.initiative().toString());
        }
        return facts;
    }

    @Override
    public Optional<News> news(Occasion occasion) {
        boolean open = tasks.at(occasion.fact("instance"), occasion.fact("element")).stream()
                .anyMatch(it -> it.id().equals(occasion.subject())
                        && it.open()
                        && Objects.equals(
                                Objects.toString(it.assignee(), null),
                                occasion.facts().get(ASSIGNEE)));
        return open ? Optional.of(told(occasion)) : Optional.empty();
    }

    /** Names the task's project, condition or firm, because many tasks have the same title. */
    private String about(String task) {
        String subject = things.subjects(List.of(task)).getOrDefault(task, "");
        return subject.isEmpty() ? "" : ": " + subject;
    }

    private News told(Occasion occasion) {
        Set<UUID> wanted = readers.of(List.of(occasion.fact("audience").split(" ")));
        String words = wanted.size() == 1 ? "notification.task.yours" : "notification.task.shared";
        String initiative = occasion.facts().get("initiative");
        return News.of(wanted, words, "/tasks/" + occasion.subject())
                .with(
                        "task",
                        models.label(
                                        occasion.fact("process"),
                                        occasion.fact("element"),
                                        LocaleContextHolder.getLocale())
                                + about(occasion.subject()))
                .with(
                        "initiative",
                        initiative == null
                                ? null
                                : initiatives
                                        .find(UUID.fromString(initiative))
                                        .map(Initiative::name)
                                        .orElse(null));
    }
}
