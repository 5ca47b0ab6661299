package org.hito.firms.event.process;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.firms.event.ConcludeEncounterForm;
import org.hito.firms.event.ConcludeEncounterForm.Held;
import org.hito.firms.event.ConcludeFirmEvent;
import org.hito.firms.event.ConcludeWorkshop;
import org.hito.firms.event.FirmEvents;
import org.hito.form.FieldError;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;

/** Handles the task that records how a firm event went. */
@Component
class ConcludeEncounterHandler implements FormHandler<ConcludeEncounterForm> {

    private static final String HELD = "held";

    private final ConcludeFirmEvent conclude;
    private final ConcludeWorkshop command;
    private final FirmEvents firmEvents;

    ConcludeEncounterHandler(ConcludeFirmEvent conclude, ConcludeWorkshop command, FirmEvents firmEvents) {
        this.conclude = conclude;
        this.command = command;
        this.firmEvents = firmEvents;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return command.prefill(firmEvents.get(UUID.fromString(task.businessKey())));
    }

    /** Not offered as the next task, because the event may be months away. */
    @Override
    public boolean offeredNext() {
        return false;
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        return command.check(UUID.fromString(task.businessKey()), answers);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ConcludeEncounterForm form) {
        boolean held = form.held() == Held.YES;
        conclude.execute(UUID.fromString(task.businessKey()), held, form.summary());
        return Map.of(HELD, held);
    }
}
