package org.hito.workflow.engine;

import java.util.Map;

/**
 * Supplies the release number of each Camunda deployment. A release is a numbered set of the models and forms that a
 * chamber has customised. The module that manages releases implements this interface.
 */
public interface ReleaseNumbers {

    /** The number of the release of each deployment, by the deployment's id. */
    Map<String, Integer> byDeployment();
}
