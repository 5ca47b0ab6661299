package org.hito.workflow.engine;

import java.util.Map;

/** The module that manages releases implements this. */
public interface ReleaseNumbers {

    /** The number of the release of each deployment, by the deployment's id. */
    Map<String, Integer> byDeployment();
}
