package org.hito.workflow.engine;

import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskManager;

/**
 * Hito's tasks have no tasks below them, no variables and no people of their own in the engine, and a step has one task at a time.
 * The engine would ask for each of these whenever a task ends; the first of them reads all tasks that are open.
 */
class PlainTasks extends TaskManager {

    @Override
    public void deleteTask(TaskEntity task, String reason, boolean cascade, boolean skipCustomListeners) {
        if (!task.isDeleted()) {
            task.setDeleted(true);
            getDbEntityManager().delete(task);
        }
    }

    /** A step whose task has just ended asks for its tasks, to take this one out of them. */
    @Override
    public List<TaskEntity> findTasksByExecutionId(String execution) {
        List<TaskEntity> ended = new ArrayList<>();
        for (TaskEntity task : getDbEntityManager().getCachedEntitiesByType(TaskEntity.class)) {
            if (task.isDeleted() && execution.equals(task.getExecutionId())) {
                ended.add(task);
            }
        }
        return ended.isEmpty() ? super.findTasksByExecutionId(execution) : ended;
    }
}
