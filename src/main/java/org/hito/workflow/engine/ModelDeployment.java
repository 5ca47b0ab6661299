package org.hito.workflow.engine;

import org.springframework.context.ApplicationEventPublisher;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.Deployment;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.form.FormSchema;
import org.hito.form.FormSchemaRefused;
import org.hito.platform.Sha256;
import org.hito.platform.startup.StartupRefused;
import org.hito.platform.web.AllTexts;
import org.hito.workflow.region.RegionModels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Deploys everything in {@code bpmn/} and {@code forms/}, and what a region has of its own, together whenever anything of it has changed, before the first web
 * request: forms and decisions are bound to the deployment of their process, so a part of it would be a broken whole.
 */
@Component
public class ModelDeployment implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ModelDeployment.class);
    static final String NAME = "hito";
    private static final List<String> ENDINGS = List.of(".bpmn", ".dmn", ".form");

    private final RepositoryService repository;
    private final Trail trail;
    private final TransactionTemplate transaction;
    private final RegionSource region;
    private final AllTexts texts;
    private final SealedModels sealed;
    private boolean running;
    private final Deployments deployments;
    private final ApplicationEventPublisher events;

    ModelDeployment(
            RepositoryService repository,
            Trail trail,
            TransactionTemplate transaction,
            RegionSource region,
            AllTexts texts,
            SealedModels sealed, Deployments deployments, ApplicationEventPublisher events) {
        this.repository = repository;
        this.trail = trail;
        this.transaction = transaction;
        this.region = region;
        this.texts = texts;
        this.sealed = sealed;
        this.deployments = deployments;
        this.events = events;
    }

    @Override
    public void start() {
        try {
            RegionModels all = region.with(models());
            deploy(all.together());
            sealed.seal();
            transaction.executeWithoutResult(status -> events.publishEvent(new ModelsDeployed()));
            texts.putFirst(all.english(), Locale.ENGLISH);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        running = true;
    }

    /** Content by name ({@code bpmn/<module>/<file>}), equal from a folder and from a jar. */
    static SortedMap<String, byte[]> models() throws IOException {
        return ShippedModels.files();
    }

    /** Deploys these own files with the shipped ones, in the caller's transaction. */
    public void activate(SortedMap<String, byte[]> own) {
        deployments.lock();
        store(new RegionModels(ShippedModels.files(), own).together());
        sealed.seal();
        events.publishEvent(new ModelsDeployed());
    }

    void deploy(SortedMap<String, byte[]> models) {
        if (!hash(models).equals(deployments.latest().map(Deployments.Deployed::hash).orElse(""))) {
            check(models);
            store(models);
        }
    }

    private void store(SortedMap<String, byte[]> models) {
        String hash = hash(models);
        DeploymentBuilder deployment = repository.createDeployment().name(NAME).source(hash);
        models.forEach((name, content) -> deployment.addInputStream(name, new ByteArrayInputStream(content)));
        transaction.executeWithoutResult(status -> {
            deployment.deploy();
            trail.record(TrailEntry.of(AuditStream.SYSTEM, "model.deployed")
                    .with("count", models.size())
                    .with("sha256", hash));
        });
        LOG.info("Deployed {} models and forms", models.size());
    }

    /** Forms outside the supported subset stop the deployment, all that is wrong told at once. */
    private static void check(Map<String, byte[]> models) {
        List<String> problems = new ArrayList<>();
        // RegionSource has checked the regional forms, and tolerates those that are already deployed.
        List<String> regional = RegionModels.regionalNames(models);
        models.forEach((name, content) -> {
            if (name.endsWith(".form") && !regional.contains(name)) {
                try {
                    FormSchema.read(name, new String(content, StandardCharsets.UTF_8));
                } catch (FormSchemaRefused refused) {
                    refused.problems().forEach(it -> problems.add(it.toString()));
                }
            }
        });
        if (!problems.isEmpty()) {
            throw new StartupRefused("Forms were not deployed: " + String.join("; ", problems));
        }
    }

    static String hash(SortedMap<String, byte[]> models) {
        MessageDigest digest = Sha256.digest();
        hashed(models, digest::update);
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Hands on, piece by piece, what the hash of a deployment is made of. */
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
