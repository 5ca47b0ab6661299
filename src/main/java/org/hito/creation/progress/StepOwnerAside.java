package org.hito.creation.progress;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.briefing.brief.Brief.Line;
import org.hito.creation.phase.PhaseModels;
import org.hito.organisation.register.OrganisationProfileSource.Section;
import org.hito.platform.web.DateFormatter;
import org.hito.workflow.task.TaskAside;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.teamwork.StepTodos;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Says beside a step's form to whom the step was given. */
@Component
public class StepOwnerAside implements TaskAside {

    private final StepTodos todos;
    private final DateFormatter dates;
    private final MessageSource messages;

    StepOwnerAside(StepTodos todos, DateFormatter dates, MessageSource messages) {
        this.todos = todos;
        this.dates = dates;
        this.messages = messages;
    }

    @Override
    public List<Section> beside(TaskFacts task) {
        return List.of();
    }

    @Override
    public List<Line> essentials(TaskFacts task) {
        return PhaseModels.phase(task.process())
                .flatMap(it -> sentence(task.initiativeId(), task.form()))
                .map(it -> new Line(it, null, null))
                .stream()
                .toList();
    }

    public Optional<String> sentence(UUID initiative, String form) {
        return Optional.ofNullable(todos.in(initiative).get(form))
                .filter(it -> !it.done())
                .map(it -> messages.getMessage(
                        "phase.step.owner",
                        new Object[] {it.assigneeName(), dates.day(it.due())},
                        LocaleContextHolder.getLocale()));
    }
}
