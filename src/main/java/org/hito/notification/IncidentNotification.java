package org.hito.notification;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.workflow.engine.ModelIncidents;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.StuckJobs;
import org.hito.workflow.external.ExternalTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Tells the administrators once about every process step that has failed. */
@Component
class IncidentNotification implements NotificationKind {

    private record Incident(
            String key, String step, @Nullable String initiative) {}

    private final Outbox outbox;
    private final ModelIncidents modelIncidents;
    private final StuckJobs jobs;
    private final ExternalTasks externalTasks;
    private final Models models;
    private final People people;

    IncidentNotification(
            Outbox outbox,
            ModelIncidents modelIncidents,
            StuckJobs jobs,
            ExternalTasks externalTasks,
            Models models,
            People people) {
        this.outbox = outbox;
        this.modelIncidents = modelIncidents;
        this.jobs = jobs;
        this.externalTasks = externalTasks;
        this.models = models;
        this.people = people;
    }

    @Override
    public String name() {
        return "INCIDENT";
    }

    @Override
    public int order() {
        return 210;
    }

    /** Jobs and external tasks get stuck without an event. */
    @Override
    @EventListener(ModelIncidents.Opened.class)
    public void remind() {
        open().forEach(it -> outbox.putForEveryone(this, it.key(), Map.of(), name() + " " + it.key()));
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        Set<UUID> administrators =
                people.withRole(Role.ADMINISTRATOR).stream().map(PersonView::id).collect(Collectors.toSet());
        return open().filter(it -> it.key().equals(outboxEvent.subject()))
                .findFirst()
                .map(it -> NotificationContent.of(administrators, "notification.incident", "/incidents")
                        .with("step", it.step())
                        .with("initiative", it.initiative()));
    }

    /** A job or external task that fails again after a retry has the same id, but a later time. */
    private Stream<Incident> open() {
        Locale language = LocaleContextHolder.getLocale();
        return Stream.of(
                        modelIncidents.open().stream()
                                .map(it -> new Incident(
                                        it.id().toString(),
                                        models.labelIn(it.definition(), it.element(), language),
                                        it.initiativeName())),
                        jobs.all().stream()
                                .map(it -> new Incident(
                                        it.id() + " " + it.since(),
                                        models.label(it.process(), it.element(), language),
                                        null)),
                        externalTasks.stuck(language).stream()
                                .map(it -> new Incident(it.id() + " " + it.since(), it.step(), it.initiativeName())))
                .flatMap(it -> it);
    }
}
