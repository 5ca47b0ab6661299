package org.hito.workflow.task.page;

import java.util.Optional;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;

/** Leads to another task if the submitted one is {@link FormHandler#replaceIfOutdated out of date}. */
@Component
public class OutdatedTasks {

    /** @param notice the key of the message that explains it */
    public record Replacement(String path, String notice) {}

    private final MyTasks myTasks;
    private final TaskTable table;
    private final TaskForms forms;
    private final NextStepFinder nextStepFinder;

    OutdatedTasks(MyTasks myTasks, TaskTable table, TaskForms forms, NextStepFinder nextStepFinder) {
        this.myTasks = myTasks;
        this.table = table;
        this.forms = forms;
        this.nextStepFinder = nextStepFinder;
    }

    public Optional<Replacement> replace(String task, String form) {
        return replaceIfOutdated(task, form)
                .map(notice -> new Replacement(nextStepFinder.after(task).path(), notice));
    }

    /** Throws after the replacement has committed, so call it outside a transaction. */
    public void requireCurrent(String task) {
        table.formIfOpen(task).flatMap(form -> replaceIfOutdated(task, form)).ifPresent(notice -> {
            throw new TaskReplaced(notice);
        });
    }

    /** Only the few handlers that check their task load it, which also checks the user's access. */
    private Optional<String> replaceIfOutdated(String task, String form) {
        return forms.handler(form)
                .flatMap(it ->
                        it.replaceIfOutdated(() -> myTasks.load(task).row().facts()));
    }
}
