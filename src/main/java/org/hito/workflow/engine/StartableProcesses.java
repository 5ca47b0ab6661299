package org.hito.workflow.engine;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.hito.workflow.validation.RequestModel;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.stereotype.Component;

/**
 * Lists the chamber-defined BPMN processes that users start by submitting a form. The list is cached per deployment,
 * because a deployed model never changes.
 */
@Component
public class StartableProcesses {

    private final Map<String, List<StartableProcess>> byDeployment = new ConcurrentHashMap<>();
    private final RepositoryService repository;
    private final Deployments deployments;

    StartableProcesses(RepositoryService repository, Deployments deployments) {
        this.repository = repository;
        this.deployments = deployments;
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
                .filter(it -> TaskAssignment.isOwn(it.getKey()))
                .flatMap(this::read)
                .toList();
    }

    private Stream<StartableProcess> read(ProcessDefinition definition) {
        BpmnModelInstance model = Bpmn.readModelFromStream(repository.getProcessModel(definition.getId()));
        Process process = model.getModelElementById(definition.getKey());
        return RequestModel.of(model).stream()
                .map(it -> new StartableProcess(
                        definition.getKey(),
                        definition.getId(),
                        process.getChildElementsByType(StartEvent.class)
                                .iterator()
                                .next()
                                .getId(),
                        it.form(),
                        it.starters()));
    }
}
