package org.hito.workflow.engine;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.ProcessEnginePersistenceException;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.form.FormSchema;
import org.hito.form.UnsupportedFormSchemaException;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.startup.StartupRefused;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.region.RegionModels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Deploys Hito's standard models together with the chamber's customised ones: at startup if they have changed, and whenever
 * a release is activated. They share one deployment, because forms and decision tables are bound to the deployment of their
 * process.
 */
@Component
public class ModelDeployment implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ModelDeployment.class);
    static final String NAME = "hito";

    private final RepositoryService repository;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final StartupModelSelector startupModelSelector;
    private final SealedModels sealed;
    private boolean running;
    private final Deployments deployments;
    private final ApplicationEventPublisher events;
    private final String folder;

    ModelDeployment(
            RepositoryService repository,
            AuditLog auditLog,
            TransactionTemplate transaction,
            StartupModelSelector startupModelSelector,
            SealedModels sealed,
            Deployments deployments,
            ApplicationEventPublisher events,
            @Value("${hito.models-dir:}") String folder) {
        this.repository = repository;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.startupModelSelector = startupModelSelector;
        this.sealed = sealed;
        this.deployments = deployments;
        this.events = events;
        this.folder = folder.strip();
    }

    @Override
    public void start() {
        start(folder, ShippedModels.files());
        running = true;
    }

    /** @param setting the value of {@code hito.models-dir} */
    void start(String setting, SortedMap<String, byte[]> shipped) {
        transaction.executeWithoutResult(status -> {
            deployments.lock();
            sealed.sealEarlier();
            deploy(new RegionModels(shipped, startupModelSelector.choose(setting)).together());
            events.publishEvent(new ModelsDeployed());
        });
    }

    /** Deploys these own files with the shipped ones, in the caller's transaction. */
    public void activate(SortedMap<String, byte[]> own) {
        deployments.lock();
        try {
            store(new RegionModels(ShippedModels.files(), own).together());
        } catch (ProcessEnginePersistenceException outage) {
            throw outage;
        } catch (ProcessEngineException rejected) {
            LOG.warn("The process engine rejected a model release", rejected);
            throw new StateConflict("problem.model-release-engine", String.valueOf(rejected.getMessage()));
        }
        events.publishEvent(new ModelsDeployed());
    }

    void deploy(SortedMap<String, byte[]> models) {
        if (!hash(models)
                .equals(deployments.latest().map(Deployments.Deployed::hash).orElse(""))) {
            check(models);
            store(models);
        }
    }

    private void store(SortedMap<String, byte[]> models) {
        String hash = hash(models);
        DeploymentBuilder deployment = repository.createDeployment().name(NAME).source(hash);
        models.forEach((name, content) -> deployment.addInputStream(name, new ByteArrayInputStream(content)));
        transaction.executeWithoutResult(status -> {
            String id = deployment.deploy().getId();
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, WorkflowAuditEvents.MODEL_DEPLOYED)
                    .with("count", models.size())
                    .with("sha256", hash));
            sealed.seal(id);
        });
        LOG.info("Deployed {} models and forms", models.size());
    }

    /** Rejects the deployment if forms use unsupported features, and reports all problems at once. */
    private static void check(Map<String, byte[]> models) {
        List<String> problems = new ArrayList<>();
        // StartupModelSelector has checked the regional forms, and tolerates those that are already deployed.
        List<String> regional = RegionModels.regionalNames(models);
        models.forEach((name, content) -> {
            if (name.endsWith(".form") && !regional.contains(name)) {
                try {
                    FormSchema.read(name, new String(content, StandardCharsets.UTF_8));
                } catch (UnsupportedFormSchemaException refused) {
                    refused.problems().forEach(it -> problems.add(it.toString()));
                }
            }
        });
        if (!problems.isEmpty()) {
            throw new StartupRefused("Forms were not deployed: " + String.join("; ", problems));
        }
    }

    static String hash(SortedMap<String, byte[]> models) {
        MessageDigest digest = DigestUtils.getSha256Digest();
        hashed(models, digest::update);
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Passes the bytes that make up a deployment's hash to the consumer, piece by piece. */
    static void hashed(SortedMap<String, byte[]> models, Consumer<byte[]> hash) {
        models.forEach((name, content) -> {
            hash.accept((name + "\n" + content.length + "\n").getBytes(StandardCharsets.UTF_8));
            hash.accept(content);
        });
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Before the web server, which starts at the end. */
    @Override
    public int getPhase() {
        return 0;
    }
}
