package org.hito.workflow.migration;

import java.util.List;
import org.hito.workflow.task.TaskAside;
import org.hito.workflow.task.TaskFacts;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Explains on a catch-up task why it is open, and which earlier answers no longer fit. */
@Component
class CatchUpExplanation implements TaskAside {

    private final CatchUpTasks catchUp;
    private final OutdatedAnswers outdated;
    private final MessageSource messages;

    CatchUpExplanation(CatchUpTasks catchUp, OutdatedAnswers outdated, MessageSource messages) {
        this.catchUp = catchUp;
        this.outdated = outdated;
        this.messages = messages;
    }

    @Override
    public List<Section> beside(TaskFacts task) {
        return List.of();
    }

    @Override
    public List<String> warnings(TaskFacts task) {
        return catchUp.definitionOf(task.id())
                .map(definition -> explain(task, definition))
                .orElse(List.of());
    }

    private List<String> explain(TaskFacts task, String definition) {
        List<String> changed = outdated.of(definition, task.businessKey(), task.initiativeId()).stream()
                .filter(it -> it.form().equals(task.form()))
                .map(it -> text("migration.task.answer-outdated", it.question()))
                .distinct()
                .toList();
        return changed.isEmpty() ? List.of(text("migration.task.catch-up")) : changed;
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
