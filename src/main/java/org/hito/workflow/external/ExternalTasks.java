package org.hito.workflow.external;

import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.ExternalTaskService;
import org.hito.workflow.engine.Models;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Lists the waiting and the stuck external tasks for administrators. Being stuck is derived from the task's state, so no
 * incident has to be stored or cleared.
 */
@Component
@EnableConfigurationProperties(ExternalTaskSettings.class)
public class ExternalTasks {

    /** All instances that wait at one step of one model version, and when the first of them arrived. */
    public record Waiting(String process, String step, String topic, int count, Instant since) {}

    /** A task that has failed without retries, or has timed out. */
    public record Stuck(
            String id,
            String process,
            String step,
            Instant since,
            String reason,
            @Nullable UUID initiative,
            @Nullable String initiativeName) {}

    private final ExternalTaskTable table;
    private final ExternalTaskService externalTaskService;
    private final ExternalTaskSettings settings;
    private final Models models;
    private final MessageSource texts;
    private final Clock clock;

    ExternalTasks(
            ExternalTaskTable table,
            ExternalTaskService externalTaskService,
            ExternalTaskSettings settings,
            Models models,
            MessageSource texts,
            Clock clock) {
        this.table = table;
        this.externalTaskService = externalTaskService;
        this.settings = settings;
        this.models = models;
        this.texts = texts;
        this.clock = clock;
    }

    public List<Waiting> waiting(Locale locale) {
        return table.active().stream()
                .filter(it -> !isStuck(it))
                .collect(Collectors.groupingBy(
                        it -> List.of(it.definition(), it.element()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(tasks -> {
                    ExternalTaskRow first = tasks.get(0);
                    return new Waiting(
                            models.name(first.process(), locale),
                            step(first, locale),
                            first.topic(),
                            tasks.size(),
                            first.since());
                })
                .toList();
    }

    public List<Stuck> stuck(Locale locale) {
        return table.active().stream()
                .filter(this::isStuck)
                .map(it -> new Stuck(
                        it.id(),
                        models.name(it.process(), locale),
                        step(it, locale),
                        it.hasFailed() ? it.timeoutFrom() : deadline(it),
                        reason(it, locale),
                        it.initiative(),
                        it.initiativeName()))
                .toList();
    }

    public int countStuck() {
        return (int) table.active().stream().filter(this::isStuck).count();
    }

    /** Offers a stuck task to the workers for another attempt. Returns false if there is no such task. */
    public boolean retry(String id) {
        Optional<ExternalTaskRow> task = table.lock(id).filter(this::isStuck);
        task.ifPresent(it -> {
            if (it.hasFailed()) {
                externalTaskService.setRetries(id, 1);
            }
            table.restartTimeout(id, clock.instant(), false);
        });
        return task.isPresent();
    }

    private boolean isStuck(ExternalTaskRow task) {
        return task.hasFailed() || !clock.instant().isBefore(deadline(task));
    }

    private Instant deadline(ExternalTaskRow task) {
        return task.timeoutFrom().plus(settings.timeout());
    }

    private String step(ExternalTaskRow task, Locale locale) {
        return models.labelIn(task.definition(), task.element(), locale);
    }

    private String reason(ExternalTaskRow task, Locale locale) {
        String cause = task.hasFailed() ? "failed" : task.fetched() ? "abandoned" : "unclaimed";
        Object[] arguments = {task.topic(), Objects.toString(task.errorMessage(), "")};
        return texts.getMessage("external-task.incident." + cause, arguments, locale)
                .strip();
    }
}
