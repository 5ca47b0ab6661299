package org.hito.modelling.migration;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.workflow.engine.OutdatedDeployments;
import org.hito.workflow.migration.RunningInstances;
import org.springframework.stereotype.Component;

/**
 * Finds initiatives whose running processes use outdated models. After an upgrade of Hito, that includes processes on the
 * active release.
 */
@Component
public class OutdatedProcessFinder {

    private final RunningInstances instances;
    private final ModelReleases releases;
    private final OutdatedDeployments deployments;

    OutdatedProcessFinder(RunningInstances instances, ModelReleases releases, OutdatedDeployments deployments) {
        this.instances = instances;
        this.releases = releases;
        this.deployments = deployments;
    }

    public boolean existsIn(UUID initiative) {
        return !deployments.among(instances.deployments(initiative)).isEmpty();
    }

    public Set<UUID> initiativesOn(ModelRelease release) {
        List<String> old = deployments.among(releases.deployments(release.id()));
        return old.isEmpty() ? Set.of() : instances.initiativesOn(old);
    }
}
