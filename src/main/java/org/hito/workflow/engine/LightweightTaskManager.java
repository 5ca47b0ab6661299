package org.hito.workflow.engine;

import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskManager;

/**
 * A task manager that skips the engine's queries for subtasks, task variables and identity links when a task ends; the first
 * of these scans all open tasks. Hito's tasks have none of them, and a step has one task at a time.
 */
class LightweightTaskManager extends TaskManager {

    @Override
    public void deleteTask(TaskEntity task, String reason, boolean cascade, boolean skipCustomListeners) {
        if (!task.isDeleted()) {
            task.setDeleted(true);
            getDbEntityManager().delete(task);
        }
    }

    /** The engine calls this after a task ends, only to remove that task from its execution. */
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
