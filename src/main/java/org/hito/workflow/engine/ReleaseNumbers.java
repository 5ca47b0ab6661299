package org.hito.workflow.engine;

import java.util.Map;

/** Supplies the numbers of model releases. The module that manages releases implements it. */
public interface ReleaseNumbers {

    /** The number of the release of each deployment, by the deployment's id. */
    Map<String, Integer> byDeployment();
}
