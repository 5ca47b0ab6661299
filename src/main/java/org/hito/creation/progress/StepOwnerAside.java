package org.hito.creation.progress;

import java.util.List;
import org.hito.briefing.brief.Brief.Line;
import org.hito.creation.phase.PhaseModels;
import org.hito.organisation.register.OrganisationProfileSource.Section;
import org.hito.platform.web.DateFormatter;
import org.hito.workflow.task.TaskAside;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.teamwork.StepTodos;
import org.hito.workflow.teamwork.Todo;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Says beside a step's form to whom the step was given. */
@Component
class StepOwnerAside implements TaskAside {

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
                .flatMap(it -> todos.open(task.initiativeId(), task.form()))
                .map(this::line)
                .stream()
                .toList();
    }

    private Line line(Todo todo) {
        Object[] arguments = {todo.assigneeName(), dates.day(todo.due())};
        return new Line(
                messages.getMessage("phase.step.owner", arguments, LocaleContextHolder.getLocale()), null, null);
    }
}
