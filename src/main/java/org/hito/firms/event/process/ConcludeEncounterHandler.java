package org.hito.firms.event.process;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.firms.event.ConcludeFirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.process.ConcludeEncounterForm.Held;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Handles the task that records how a firm event went. */
@Component
class ConcludeEncounterHandler implements FormHandler<ConcludeEncounterForm> {

    private static final String HELD = "held";

    private final ConcludeFirmEvent conclude;
    private final FirmEvents firmEvents;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    ConcludeEncounterHandler(
            ConcludeFirmEvent conclude, FirmEvents firmEvents, CommunityCalendar calendar, MessageSource messages) {
        this.conclude = conclude;
        this.firmEvents = firmEvents;
        this.calendar = calendar;
        this.messages = messages;
    }

    /** Offers "took place" only from the event's first day. "Did not take place" is always offered. */
    @Override
    public FormPrefill prefill(TaskFacts task) {
        boolean begun = !calendar.ahead(
                firmEvents.get(UUID.fromString(task.businessKey())).firstDay());
        return new FormPrefill(
                null,
                Map.of(
                        "outcomes",
                        (begun ? List.of(Held.YES, Held.NO) : List.of(Held.NO))
                                .stream()
                                        .map(it -> new FormOption(
                                                it.name(),
                                                messages.getMessage(
                                                        "Held." + it, null, LocaleContextHolder.getLocale())))
                                        .toList()));
    }

    /** Not offered as the next task, because the event may be months away. */
    @Override
    public boolean offeredNext() {
        return false;
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        return answers.text(HELD).filter(Held.NO.name()::equals).isPresent()
                ? conclude.notHeld(UUID.fromString(task.businessKey()), HELD)
                : List.of();
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, ConcludeEncounterForm form) {
        boolean held = form.held() == Held.YES;
        conclude.execute(UUID.fromString(task.businessKey()), held, form.summary());
        return Map.of(HELD, held);
    }
}
