package org.hito.workflow.teamwork;

import java.util.Optional;
import java.util.UUID;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.MyTasks;
import org.springframework.stereotype.Component;

/**
 * Lets a team member comment on a task that they may open. Colleagues who read the comments see only the task's name.
 */
@Component
class TaskComments implements Commentable {

    private final MyTasks tasks;

    TaskComments(MyTasks tasks) {
        this.tasks = tasks;
    }

    @Override
    public String kind() {
        return "tasks";
    }

    @Override
    public Optional<CommentSubject> find(UUID id) {
        try {
            MyTasks.TaskView task = tasks.view(id.toString());
            return Optional.ofNullable(task.initiative())
                    .map(it -> new CommentSubject(kind(), id, it.id(), task.name(), "/tasks/" + id));
        } catch (NotFound notMine) {
            return Optional.empty();
        }
    }
}
