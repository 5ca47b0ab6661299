package org.hito.workflow.engine;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.repository.CamundaFormDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.form.FormSchema;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Loads forms from Camunda deployments. Deployed forms never change, so each is parsed once and cached. */
@Component
class CamundaForms implements DeployedForms {

    private final RepositoryService repository;
    private final ProcessEngineConfigurationImpl engine;
    private final Map<String, DeployedForm> read = new ConcurrentHashMap<>();
    private final Map<String, String> deployments = new ConcurrentHashMap<>();

    CamundaForms(RepositoryService repository, org.camunda.bpm.engine.ProcessEngine engine) {
        this.repository = repository;
        this.engine = (ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration();
    }

    @Override
    public DeployedForm latest(String formId) {
        String deployment = RequestCache.read(
                new Latest(formId),
                () -> definition(context ->
                                context.getCamundaFormDefinitionManager().findLatestDefinitionByKey(formId))
                        .getDeploymentId());
        return in(deployment, formId);
    }

    private record Latest(String formId) {}

    @Override
    public DeployedForm of(String processDefinitionId, String formId) {
        String deployment = deployments.computeIfAbsent(
                processDefinitionId, id -> repository.getProcessDefinition(id).getDeploymentId());
        return in(deployment, formId);
    }

    @Override
    public DeployedForm in(String deployment, String formId) {
        return read.computeIfAbsent(deployment + "/" + formId, key -> load(deployment, formId));
    }

    private DeployedForm load(String deployment, String formId) {
        CamundaFormDefinition definition = definition(context ->
                context.getCamundaFormDefinitionManager().findDefinitionByDeploymentAndKey(deployment, formId));
        String resource = definition.getResourceName();
        try (InputStream content = repository.getResourceAsStream(deployment, resource)) {
            FormSchema schema = FormSchema.read(resource, new String(content.readAllBytes(), StandardCharsets.UTF_8));
            if (schema.title().isBlank()) {
                schema = schema.titled(taskName(deployment, formId));
            }
            String[] path = resource.split("/");
            return new DeployedForm(schema, deployment, path[path.length - 2], definition.getVersion());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CamundaFormDefinition definition(
            java.util.function.Function<CommandContext, @Nullable CamundaFormDefinition> find) {
        CamundaFormDefinition found = engine.getCommandExecutorTxRequired().execute(find::apply);
        if (found == null) {
            throw new NotFound("problem.form-not-found");
        }
        return found;
    }

    /** Camunda Modeler saves no title, so such a form is named after its task. */
    private String taskName(String deployment, String formId) {
        return repository.createProcessDefinitionQuery().deploymentId(deployment).list().stream()
                .flatMap(it ->
                        repository.getBpmnModelInstance(it.getId()).getModelElementsByType(UserTask.class).stream())
                .filter(it -> formId.equals(it.getCamundaFormRef()) && it.getName() != null)
                .map(UserTask::getName)
                .findFirst()
                .orElse(formId);
    }
}
