package org.hito.organisation.register;

import java.util.List;
import org.hito.command.CommandRoute;
import org.hito.command.Versioned;
import org.hito.form.FormField;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.TaskForms;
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
    private final OrganisationTable table;

    PatchOrganisation(ChangeOrganisation changeOrganisation, OrganisationTable table) {
        this.changeOrganisation = changeOrganisation;
        this.table = table;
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
    public Organisation execute(Organisation found, FormInput input) {
        // Read again under the lock, so that two requests for different fields both take effect.
        table.lock();
        Organisation stored = table.all(List.of(found.id())).get(0);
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
