package org.hito.workflow.engine;

import java.util.SortedMap;
import java.util.TreeMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.Resource;
import org.hito.workflow.region.RegionModels;

/** Reads the models and forms that the chamber has customised or added from a Camunda deployment. */
final class DeployedRegionFiles {

    private DeployedRegionFiles() {}

    static SortedMap<String, byte[]> files(RepositoryService repository, String deployment) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        if (!repository.getDeploymentResourceNames(deployment).contains(RegionModels.LIST)) {
            return files;
        }
        for (Resource resource : repository.getDeploymentResources(deployment)) {
            files.put(resource.getName(), resource.getBytes());
        }
        files.keySet().retainAll(RegionModels.regionalNames(files));
        return files;
    }
}
