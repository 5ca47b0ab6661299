package org.hito.workflow.task.page;

import java.util.Optional;
import org.hito.command.Confirmation;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.form.TypedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.MultiValueMap;

/**
 * Asks the user to confirm before a task is submitted with an irreversible answer. The form's handler declares the question,
 * so it applies to every version of the form.
 */
@Component
public class TaskConfirmations {

    private final MyTasks tasks;
    private final TaskForms forms;

    TaskConfirmations(MyTasks tasks, TaskForms forms) {
        this.tasks = tasks;
        this.forms = forms;
    }

    /** The question that is still open. Invalid answers are rejected first, so that nobody confirms in vain. */
    @Transactional
    public Optional<Confirmation> pending(
            String task, @Nullable String subject, TaskForms.PreparedForm form, MultiValueMap<String, String> typed) {
        return forms.handler(form.schema().id())
                .flatMap(handler -> Confirmation.pending(handler.getClass(), typed))
                .map(key -> {
                    forms.accept(
                            tasks.load(task).row(),
                            form,
                            TypedForm.of(form, typed).data());
                    return new Confirmation(key, subject, "/tasks/" + task, "/tasks/" + task, typed);
                });
    }
}
