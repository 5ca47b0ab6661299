package org.hito.modelling.release;

import java.util.Set;
import java.util.SortedMap;
import org.hito.audit.AuditLog;
import org.hito.modelling.auditevent.ModellingAuditEvents;
import org.hito.workflow.engine.Deployments;
import org.hito.workflow.engine.ModelsDeployed;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Assigns every Camunda deployment to a model release. It creates a release for files that no administrator activated: the
 * standard models, the folder in {@code hito.models-dir}, and what earlier versions of Hito deployed.
 */
@Component
class DeploymentRecorder {

    private final Deployments deployments;
    private final ModelReleases releases;
    private final ReleaseTable table;
    private final AuditLog auditLog;

    DeploymentRecorder(Deployments deployments, ModelReleases releases, ReleaseTable table, AuditLog auditLog) {
        this.deployments = deployments;
        this.releases = releases;
        this.table = table;
        this.auditLog = auditLog;
    }

    @EventListener(ModelsDeployed.class)
    void recordNewDeployments() {
        Set<String> known = table.releasesByDeployment().keySet();
        for (Deployments.Deployed deployment : deployments.all()) {
            if (!known.contains(deployment.id())) {
                ModelRelease release = releaseOf(deployment);
                table.addDeployment(deployment.id(), release.id());
                auditLog.record(ReleaseRecords.entry(ModellingAuditEvents.MODEL_RELEASE_DEPLOYED, release)
                        .with("deployment", deployment.id()));
            }
        }
    }

    private ModelRelease releaseOf(Deployments.Deployed deployment) {
        SortedMap<String, byte[]> files = deployments.ownFiles(deployment.id());
        String hash = ReleaseFiles.hash(files);
        return table.active()
                .filter(it -> it.hash().equals(hash))
                .orElseGet(() -> releases.markActive(
                        table.superseded(hash).orElseGet(() -> table.addDraft("", null, files)),
                        deployment.at(),
                        ModellingAuditEvents.MODEL_RELEASE_ACTIVATED_AT_START));
    }
}
