package org.hito.organisation.register;

import org.hito.command.CommandRoute;
import org.hito.command.Versioned;
import org.hito.form.FormField;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import tools.jackson.databind.node.ObjectNode;

/** Changes some fields of an organisation. It completes the request with the stored values and then replaces the record. */
@CommandRoute(
        name = "register-actor",
        summary = "Change only the fields of an organisation that are sent; null clears a field",
        api = "PATCH /api/actors/{id}",
        operation = "actor_patch")
@CommandForm(title = "actor.change.title")
class PatchOrganisation implements FormCommand<Organisation, Organisation>, Versioned<Organisation> {

    private final ChangeOrganisation changeOrganisation;

    PatchOrganisation(ChangeOrganisation changeOrganisation) {
        this.changeOrganisation = changeOrganisation;
    }

    @Override
    public Permission permission(Organisation organisation) {
        return changeOrganisation.permission(organisation);
    }

    @Override
    public Object state(Organisation organisation) {
        return changeOrganisation.state(organisation);
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm blank, Organisation organisation) {
        return changeOrganisation.adjust(blank, organisation);
    }

    @Override
    public Organisation execute(Organisation stored, FormInput input) {
        ObjectNode sent = input.raw().deepCopy();
        ObjectNode merged = input.raw().setAll(changeOrganisation.formData(stored));
        merged.setAll(sent);
        // A firm that becomes another kind loses the fields that only firms have.
        for (FormField field : FormField.flatten(input.form().schema().fields())) {
            if (field.isHiddenBy(merged) && !sent.hasNonNull(field.key())) {
                merged.remove(field.key());
            }
        }
        return changeOrganisation.execute(stored, input);
    }
}
