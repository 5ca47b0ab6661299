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
import org.hito.workflow.task.TaskCaptions;
import org.hito.workflow.task.TaskOpened;
import org.hito.workflow.task.routing.TaskHandedOver;
import org.hito.workflow.task.step.TasksOfProcess;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Notifies the assignee or the candidates of a new task. */
@Component
class TaskNotification implements NotificationKind {

    private static final String SESSION = "council-session";
    private static final String ASSIGNEE = "assignee";

    private final Outbox outbox;
    private final TasksOfProcess tasks;
    private final Initiatives initiatives;
    private final RecipientResolver recipientResolver;
    private final Models models;
    private final TaskCaptions captions;

    TaskNotification(
            Outbox outbox,
            TasksOfProcess tasks,
            Initiatives initiatives,
            RecipientResolver recipientResolver,
            Models models,
            TaskCaptions captions) {
        this.outbox = outbox;
        this.tasks = tasks;
        this.initiatives = initiatives;
        this.recipientResolver = recipientResolver;
        this.models = models;
        this.captions = captions;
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
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        boolean open = tasks.at(outboxEvent.fact("instance"), outboxEvent.fact("element")).stream()
                .anyMatch(it -> it.id().equals(outboxEvent.subject())
                        && it.open()
                        && Objects.equals(
                                Objects.toString(it.assignee(), null),
                                outboxEvent.facts().get(ASSIGNEE)));
        return open ? Optional.of(told(outboxEvent)) : Optional.empty();
    }

    /** Names the task's project, condition or firm, because many tasks have the same title. */
    private String about(String task) {
        String subject = captions.subjects(List.of(task)).getOrDefault(task, "");
        return subject.isEmpty() ? "" : ": " + subject;
    }

    private NotificationContent told(OutboxEvent outboxEvent) {
        Set<UUID> wanted =
                recipientResolver.of(List.of(outboxEvent.fact("audience").split(" ")));
        String messageKey = wanted.size() == 1 ? "notification.task.yours" : "notification.task.shared";
        String initiative = outboxEvent.facts().get("initiative");
        return NotificationContent.of(wanted, messageKey, "/tasks/" + outboxEvent.subject())
                .with(
                        "task",
                        models.label(
                                        outboxEvent.fact("process"),
                                        outboxEvent.fact("element"),
                                        LocaleContextHolder.getLocale())
                                + about(outboxEvent.subject()))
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
