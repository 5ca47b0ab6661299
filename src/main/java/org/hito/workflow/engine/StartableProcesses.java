package org.hito.workflow.engine;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.hito.workflow.region.ModelFiles;
import org.springframework.stereotype.Component;

/** The processes that people start with a form. Each is read once, because a deployed model never changes. */
@Component
public class StartableProcesses {

    private static final Set<String> SHIPPED = ShippedModels.files().keySet().stream()
            .filter(it -> it.endsWith(".bpmn"))
            .map(ModelFiles::id)
            .collect(Collectors.toUnmodifiableSet());

    private final Map<String, List<StartableProcess>> byDeployment = new ConcurrentHashMap<>();
    private final RepositoryService repository;
    private final Deployments deployments;

    StartableProcesses(RepositoryService repository, Deployments deployments) {
        this.repository = repository;
        this.deployments = deployments;
    }

    /** Whether a chamber has added this process, as a request or as one that another process calls. */
    public static boolean isOwn(String process) {
        return !SHIPPED.contains(process);
    }

    /** Those of the active release. */
    public List<StartableProcess> active() {
        return deployments
                .latest()
                .map(it -> byDeployment.computeIfAbsent(it.id(), this::read))
                .orElse(List.of());
    }

    private List<StartableProcess> read(String deployment) {
        return repository.createProcessDefinitionQuery().deploymentId(deployment).list().stream()
                .filter(it -> isOwn(it.getKey()))
                .flatMap(this::read)
                .toList();
    }

    private Stream<StartableProcess> read(ProcessDefinition definition) {
        Process process = Bpmn.readModelFromStream(repository.getProcessModel(definition.getId()))
                .getModelElementById(definition.getKey());
        List<String> starters = process.getCamundaCandidateStarterGroupsList().stream()
                .map(String::strip)
                .toList();
        return process.getChildElementsByType(StartEvent.class).stream()
                .filter(it -> !starters.isEmpty() && it.getCamundaFormRef() != null)
                .map(it -> new StartableProcess(
                        definition.getKey(), definition.getId(), it.getId(), it.getCamundaFormRef(), starters));
    }
}
