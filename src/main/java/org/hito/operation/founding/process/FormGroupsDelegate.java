package org.hito.operation.founding.process;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.hito.operation.founding.FoundDesignedStructures;
import org.hito.project.group.FormWorkingGroupForm;
import org.springframework.stereotype.Component;

/** The service task that creates an initiative's working groups, as submitted in the preceding task's form. */
@Component
class FormGroupsDelegate implements JavaDelegate {

    private final SubmittedFoundingForms submittedFoundingForms;
    private final FoundDesignedStructures found;

    FormGroupsDelegate(SubmittedFoundingForms submittedFoundingForms, FoundDesignedStructures found) {
        this.submittedFoundingForms = submittedFoundingForms;
        this.found = found;
    }

    @Override
    public void execute(DelegateExecution execution) {
        String founding = execution.getProcessBusinessKey();
        ProposeGroupsForm form = submittedFoundingForms.newest(founding, "propose-groups", ProposeGroupsForm.class);
        found.formGroups(
                UUID.fromString(founding),
                Objects.requireNonNullElse(form.groups(), List.<ProposeGroupsForm.Row>of()).stream()
                        .map(it -> new FormWorkingGroupForm(it.theme(), it.purpose(), it.members()))
                        .toList());
    }
}
