package org.hito.workflow.engine;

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
class ModelDeployment implements SmartLifecycle {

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

    ModelDeployment(
            RepositoryService repository,
            Trail trail,
            TransactionTemplate transaction,
            RegionSource region,
            AllTexts texts,
            SealedModels sealed) {
        this.repository = repository;
        this.trail = trail;
        this.transaction = transaction;
        this.region = region;
        this.texts = texts;
        this.sealed = sealed;
    }

    @Override
    public void start() {
        try {
            RegionModels all = region.with(models());
            deploy(all.together());
            sealed.seal();
            texts.putFirst(all.english(), Locale.ENGLISH);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        running = true;
    }

    /** Content by name ({@code bpmn/<module>/<file>}), equal from a folder and from a jar. */
    static SortedMap<String, byte[]> models() throws IOException {
        SortedMap<String, byte[]> found = new TreeMap<>();
        for (String folder : List.of("bpmn", "forms")) {
            for (Resource resource :
                    new PathMatchingResourcePatternResolver().getResources("classpath*:" + folder + "/*/*")) {
                String file = resource.getFilename();
                if (file != null && ENDINGS.stream().anyMatch(file::endsWith)) {
                    String path = resource.getURL().getPath();
                    found.put(
                            path.substring(path.lastIndexOf("/" + folder + "/") + 1), resource.getContentAsByteArray());
                }
            }
        }
        return found;
    }

    void deploy(SortedMap<String, byte[]> models) {
        String hash = hash(models);
        if (models.isEmpty() || hash.equals(lastHash())) {
            return;
        }
        check(models);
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

    private String lastHash() {
        return repository.createDeploymentQuery().deploymentName(NAME).orderByDeploymentTime().desc().list().stream()
                .findFirst()
                .map(Deployment::getSource)
                .orElse("");
    }

    private static String hash(SortedMap<String, byte[]> models) {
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
