package org.hito.workflow.engine;

import org.camunda.bpm.engine.impl.history.HistoryLevel;
import org.camunda.bpm.engine.impl.history.event.HistoryEventType;
import org.camunda.bpm.engine.impl.history.event.HistoryEventTypes;
import org.jspecify.annotations.Nullable;

/**
 * A history level that records only process instances and their steps, for diagrams. The task list stores who did a task and
 * when, so the engine's task history (three statements per task) is not written.
 */
class StepHistoryLevel implements HistoryLevel {

    static final String NAME = "steps";

    private static final String TASKS = HistoryEventTypes.TASK_INSTANCE_CREATE.getEntityType();

    @Override
    public int getId() {
        return 40;
    }

    @Override
    public String getName() {
        return NAME;
    }

    @Override
    public boolean isHistoryEventProduced(HistoryEventType event, @Nullable Object entity) {
        return HISTORY_LEVEL_ACTIVITY.isHistoryEventProduced(event, entity) && !TASKS.equals(event.getEntityType());
    }
}
