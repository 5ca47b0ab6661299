package org.hito.creation.phase.process;

import java.util.Map;
import org.hito.creation.phase.RecordLaunch;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.stereotype.Component;

/** Handles the task that records the launch, which opens the last phase. */
@Component
class RecordLaunchHandler implements FormHandler<RecordLaunchForm> {

    private final RecordLaunch recordLaunch;

    RecordLaunchHandler(RecordLaunch recordLaunch) {
        this.recordLaunch = recordLaunch;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, RecordLaunchForm form) {
        recordLaunch.execute(task.initiativeId(), form.launchedOn(), form.place());
        return Map.of();
    }
}
