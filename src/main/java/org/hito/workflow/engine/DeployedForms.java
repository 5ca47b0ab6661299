package org.hito.workflow.engine;

import java.util.Optional;
import org.hito.form.FormSchema;
import org.hito.form.FormSchemaRefused;
import org.hito.platform.NotFound;

/** Forms as they were deployed with a model: a running process keeps the form that its model was drawn with. */
public interface DeployedForms {

    /**
     * @param version number of the deployment, for the record
     */
    record DeployedForm(FormSchema schema, String deployment, String module, int version) {
        /** Form and version as the trail names it. */
        public String reference() {
            return schema.id() + ":" + version;
        }
    }

    /** The form in the newest deployment: start forms. */
    DeployedForm latest(String formId);

    /** The form in the deployment of a process definition. */
    DeployedForm of(String processDefinitionId, String formId);

    /** Like {@link #of}, but empty if the deployment lacks the form, or if the form is unreadable. */
    default Optional<DeployedForm> find(String processDefinitionId, String formId) {
        try {
            return Optional.of(of(processDefinitionId, formId));
        } catch (NotFound | FormSchemaRefused unavailable) {
            return Optional.empty();
        }
    }

    /** The form in a deployment. */
    DeployedForm in(String deployment, String formId);
}
