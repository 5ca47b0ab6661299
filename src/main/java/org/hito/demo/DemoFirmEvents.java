package org.hito.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.demo.DemoStory.OperationStep;
import org.hito.firms.deal.AgreeContact;
import org.hito.firms.deal.RecordDeal;
import org.hito.firms.event.CheckInGuests;
import org.hito.firms.event.CheckInRequest;
import org.hito.firms.event.CheckInRequest.CheckInMark;
import org.hito.firms.event.ConveneFirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.RecordFirmEvent;
import org.hito.form.FormOption;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.CompleteTask;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the demo's firm events: a past one with the resulting sales, an upcoming one to which most firms have replied,
 * and a workshop that is recorded afterwards.
 */
@Component
@Profile("demo")
class DemoFirmEvents {

    private final FirmEvents firmEvents;
    private final MyTasks tasks;
    private final HandleTask handle;
    private final CompleteTask complete;
    private final FormCommands commands;
    private final Commands runner;

    DemoFirmEvents(
            FirmEvents firmEvents,
            MyTasks tasks,
            HandleTask handle,
            CompleteTask complete,
            FormCommands commands,
            Commands runner) {
        this.firmEvents = firmEvents;
        this.tasks = tasks;
        this.handle = handle;
        this.complete = complete;
        this.commands = commands;
        this.runner = runner;
    }

    void act(OperationStep it, UUID initiative) {
        ObjectNode data = it.data();
        switch (it.what()) {
            case "encounter" -> commands.submit(ConveneFirmEvent.class, initiative, data);
            case "held" -> commands.submit(RecordFirmEvent.class, initiative, data);
            case "invitation" -> task(initiative, "answer-invitation", String.valueOf(it.firm()), data);
            case "meetings" -> task(initiative, "plan-meetings", String.valueOf(it.of()), data);
            case "conclusion" -> task(initiative, "conclude-encounter", String.valueOf(it.of()), data);
            case "door", "agreed", "sale" -> at(named(initiative, it), it);
            default -> throw new IllegalStateException("The demonstration knows no act " + it.what());
        }
    }

    /** Records the attendance and the results of an event. */
    private void at(UUID firmEventId, OperationStep it) {
        switch (it.what()) {
            case "door" ->
                runner.run(
                        CheckInGuests.class,
                        Target.of(firmEventId),
                        new CheckInRequest(marks(firmEventId, it.data()), null));
            case "agreed" ->
                commands.submit(
                        AgreeContact.class,
                        firmEventId,
                        withFirm(commands.form(AgreeContact.class, firmEventId), "firm", it));
            default ->
                commands.submit(
                        RecordDeal.class,
                        firmEventId,
                        withFirm(commands.form(RecordDeal.class, firmEventId), "seller", it)
                                .put("day", it.day().toString()));
        }
    }

    private UUID named(UUID initiative, OperationStep it) {
        return firmEvents.of(initiative).stream()
                .filter(found -> found.name().equals(it.of()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Nobody meets at " + it.of()))
                .id();
    }

    /** Returns the form data with the firm that the story names. */
    private static ObjectNode withFirm(PreparedForm preparedForm, String field, OperationStep it) {
        return it.data().put(field, option(preparedForm, field, String.valueOf(it.firm())));
    }

    private static String option(PreparedForm preparedForm, String field, String label) {
        return preparedForm.schema().field(field).stream()
                .flatMap(found -> found.options().stream())
                .filter(found -> found.label().equals(label))
                .map(FormOption::value)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Nobody there is called " + label));
    }

    /** Returns the check-ins of those who attended, some without an invitation. */
    private List<CheckInMark> marks(UUID firmEventId, ObjectNode data) {
        PreparedForm preparedForm = commands.form(RecordDeal.class, firmEventId);
        List<CheckInMark> marks = new ArrayList<>();
        data.path("came")
                .forEach(it ->
                        marks.add(new CheckInMark(option(preparedForm, "seller", it.asString()), null, true, null)));
        data.path("unannounced").forEach(it -> marks.add(new CheckInMark(null, it.asString(), true, null)));
        return marks;
    }

    /** Completes a task with the form's initial values, overridden by the story's answers. */
    private void task(UUID initiative, String definition, String subject, ObjectNode storyAnswers) {
        TaskView task = PageOf.all(after -> tasks.page(initiative, MyTasks.Scope.BOTH, after, PageLimit.MAX))
                .filter(it -> it.definition().equals(definition)
                        && String.valueOf(it.subject()).startsWith(subject))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No task " + definition + " is about " + subject));
        ObjectNode data = handle.form(task.id()).initial().deepCopy();
        data.setAll(storyAnswers);
        complete.execute(task.id(), data);
    }
}
