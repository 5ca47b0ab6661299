package org.hito.project.gate.process;

import java.util.List;
import java.util.Map;
import org.hito.command.Irreversible;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base handler of the two forms that decide on a project at the end of a stage. One is used if all mandatory
 * criteria are met and the other if not; they differ only in the allowed outcomes.
 */
@Irreversible(value = "confirm.cancel-project", field = "decision", option = "KILL")
abstract class GateHandler<F extends GateForm> implements FormHandler<F> {

    private final GateFormSupport formSupport;

    GateHandler(GateFormSupport formSupport) {
        this.formSupport = formSupport;
    }

    @Override
    public boolean decides() {
        return true;
    }

    /** A decision never starts from the previous answers. */
    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        return formSupport.prefill(task);
    }

    @Override
    public ObjectNode completed(TaskFacts task, FormSchema form, ObjectNode sent) {
        return formSupport.withOfferedReturn(task, sent);
    }

    @Override
    public FormSchema offered(TaskFacts task, FormSchema form) {
        return formSupport.labelled(task, form);
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        return formSupport.check(task, answers);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, F form) {
        return formSupport.submit(task, form.decision(), form.until(), form.grounds());
    }
}
