package org.hito.firms.event.process;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventDeadlines;
import org.hito.firms.event.FirmEventModel;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.question.EventInvitations;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Assigns a firm event's tasks to its initiative's team, titles them with its name and links them to its page. */
@Component
class FirmEventTasks implements TaskScopes, TaskSubjects, TaskAside {

    private final FirmEvents firmEvents;
    private final FirmEventDeadlines deadlines;
    private final EventInvitations invitations;
    private final MessageSource messages;

    FirmEventTasks(
            FirmEvents firmEvents, FirmEventDeadlines deadlines, EventInvitations invitations, MessageSource messages) {
        this.firmEvents = firmEvents;
        this.deadlines = deadlines;
        this.invitations = invitations;
        this.messages = messages;
    }

    @Override
    public Set<String> processes() {
        return Set.of(FirmEventModel.ID);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        FirmEvent it = firmEvent(businessKey);
        return new TaskScope(
                it.initiative(),
                null,
                deadlines.ofTask(it),
                Map.of("director", it.initiative(), "professional", it.initiative()));
    }

    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return TaskSubjects.byKey(businessKeys, firmEvents::names);
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        // A completed task outlives an annulled event.
        if (!task.process().equals(FirmEventModel.ID)
                || firmEvents
                        .names(List.of(UUID.fromString(task.businessKey())))
                        .isEmpty()) {
            return List.of();
        }
        FirmEvent it = firmEvent(task.businessKey());
        return List.of(new Section(
                text("EncounterKind." + it.kind()),
                true,
                List.of(
                        new Line(it.name(), it.place(), "/encounters/" + it.id()),
                        new Line(invitations.summary(it.id()), null, null))));
    }

    private FirmEvent firmEvent(String businessKey) {
        return firmEvents.known(UUID.fromString(businessKey));
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
