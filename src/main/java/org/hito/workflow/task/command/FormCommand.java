package org.hito.workflow.task.command;

import org.hito.command.Command;
import org.hito.command.Target;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.ui.Model;

/** A command whose input is a Camunda form with a page of its own. Annotate it with {@link CommandForm} as well. */
public interface FormCommand<S, R> extends Command<S, R> {

    /** Takes the place of the annotation in a generated command. */
    interface Generated {

        CommandForm page();
    }

    /** The form's initial data and options. */
    default FormPrefill prefill(S subject) {
        return FormPrefill.NONE;
    }

    /** Calls {@link FormInput#validate}, and then applies the effect. */
    R execute(S subject, FormInput input);

    /** Changes the form beyond its prefill, wherever it is shown or validated. */
    default TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, S subject) {
        return form;
    }

    /** Applies the query parameters of the link that opened the page. */
    default TaskForms.PreparedForm preselect(TaskForms.PreparedForm form, S subject, Target target) {
        return form;
    }

    /** Changes the page around the form, for example by adding warnings or model attributes. */
    default CommandFormLayout layout(CommandFormLayout standard, S subject, Model model) {
        return standard;
    }
}
