package org.hito.workflow.engine;

import java.util.Optional;
import org.hito.form.FormSchema;
import org.hito.form.UnsupportedFormSchemaException;
import org.hito.platform.problem.NotFound;

/** Loads deployed forms. A running process keeps the forms that were deployed with its model. */
public interface DeployedForms {

    /** @param version the deployment's number, for the audit log */
    record DeployedForm(FormSchema schema, String deployment, String module, int version) {
        /** Returns the form and version as the audit log refers to them. */
        public String reference() {
            return schema.id() + ":" + version;
        }
    }

    /** Returns the form from the newest deployment; used for start forms. */
    DeployedForm latest(String formId);

    /** The form in the deployment of a process definition. */
    DeployedForm of(String processDefinitionId, String formId);

    /** Like {@link #of}, but empty if the deployment lacks the form, or if the form is unreadable. */
    default Optional<DeployedForm> find(String processDefinitionId, String formId) {
        try {
            return Optional.of(of(processDefinitionId, formId));
        } catch (NotFound | UnsupportedFormSchemaException unavailable) {
            return Optional.empty();
        }
    }

    /** The form in a deployment. */
    DeployedForm in(String deployment, String formId);
}
