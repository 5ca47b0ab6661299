package org.hito.workflow.migration;

import java.util.List;
import java.util.Optional;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.task.page.TaskAside;
import org.hito.workflow.task.routing.TaskRepairs;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Explains on a task's page that it is a catch-up task: an earlier step that a model migration has added. It also warns on
 * tasks that cannot be submitted until that step is done.
 */
@Component
class CatchUpExplanation implements TaskAside {

    private final CatchUpTasks catchUp;
    private final OutdatedAnswers outdated;
    private final MessageSource messages;
    private final TaskRepairs tasks;
    private final FormEntries entries;
    private final Reviews reviews;

    CatchUpExplanation(
            CatchUpTasks catchUp,
            OutdatedAnswers outdated,
            MessageSource messages,
            TaskRepairs tasks,
            FormEntries entries,
            Reviews reviews) {
        this.catchUp = catchUp;
        this.outdated = outdated;
        this.messages = messages;
        this.tasks = tasks;
        this.entries = entries;
        this.reviews = reviews;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        return List.of();
    }

    @Override
    public List<String> warnings(TaskFacts task) {
        return catchUp.besideTask(task.id()).stream()
                .filter(it -> it.id().equals(task.id()))
                .findFirst()
                .map(it -> explain(task, it.definition()))
                .orElse(List.of());
    }

    @Override
    public Optional<String> obstacle(TaskFacts task) {
        List<CatchUpTasks.OpenTask> open = catchUp.besideTask(task.id());
        if (open.isEmpty()) {
            return Optional.empty();
        }
        return tasks.findOpen(task.id())
                .flatMap(it -> catchUp.awaitedBy(it, open))
                .map(names -> text("problem.migration.catch-up-first", names));
    }

    private List<String> explain(TaskFacts task, String definition) {
        List<String> changed = outdated.of(definition, task.businessKey(), task.initiativeId()).stream()
                .filter(it -> it.form().equals(task.form()))
                .map(it -> text("migration.task.answer-outdated", it.question()))
                .distinct()
                .toList();
        boolean renewed = entries.newestAbout(task.businessKey(), task.form())
                .filter(reviews::isReview)
                .isPresent();
        return changed.isEmpty() ? List.of(text(renewed ? "reviews.renewal" : "migration.task.catch-up")) : changed;
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
