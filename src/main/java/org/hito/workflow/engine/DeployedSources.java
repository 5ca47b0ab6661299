package org.hito.workflow.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.repository.Deployment;
import org.camunda.bpm.engine.repository.ResourceDefinition;
import org.springframework.stereotype.Component;

/** Loads the source file of any deployed version of a BPMN model, form or decision table. */
@Component
public class DeployedSources {

    /** @param name path of the file in its deployment */
    public record Source(String name, byte[] content) {}

    private final RepositoryService repository;
    private final ProcessEngineConfigurationImpl engine;

    DeployedSources(RepositoryService repository, ProcessEngine engine) {
        this.repository = repository;
        this.engine = (ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration();
    }

    /** @param reference {@code key:version}, as in audit entries; any other text gives an empty result */
    public Optional<Source> of(String reference) {
        int colon = reference.lastIndexOf(':');
        return colon > 0 && reference.substring(colon + 1).matches("\\d{1,9}")
                ? definition(reference.substring(0, colon), Integer.parseInt(reference.substring(colon + 1)))
                        .map(it ->
                                new Source(it.getResourceName(), content(it.getDeploymentId(), it.getResourceName())))
                : Optional.empty();
    }

    private Optional<ResourceDefinition> definition(String key, int version) {
        return Optional.<ResourceDefinition>ofNullable(repository
                        .createProcessDefinitionQuery()
                        .processDefinitionKey(key)
                        .processDefinitionVersion(version)
                        .singleResult())
                .or(() -> Optional.ofNullable(repository
                        .createDecisionDefinitionQuery()
                        .decisionDefinitionKey(key)
                        .decisionDefinitionVersion(version)
                        .singleResult()))
                .or(() -> Optional.ofNullable(engine.getCommandExecutorTxRequired()
                        .execute(context -> context.getCamundaFormDefinitionManager()
                                .findDefinitionByKeyVersionAndTenantId(key, version, null))));
    }

    /** Returns the hashed bytes of a whole deployment. Their SHA-256 is the hash in the audit log. */
    public Optional<byte[]> deployment(String sha256) {
        return repository.createDeploymentQuery().deploymentSource(sha256).list().stream()
                .findFirst()
                .map(this::hashed);
    }

    private byte[] hashed(Deployment deployment) {
        SortedMap<String, byte[]> models = new TreeMap<>();
        repository
                .getDeploymentResourceNames(deployment.getId())
                .forEach(it -> models.put(it, content(deployment.getId(), it)));
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        ModelDeployment.hashed(models, all::writeBytes);
        return all.toByteArray();
    }

    private byte[] content(String deployment, String name) {
        try (InputStream content = repository.getResourceAsStream(deployment, name)) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
