package org.hito.workflow.engine;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Lists the alternative paths at the decision points of a BPMN model. */
@Component
public class ModelBranches {

    /**
     * One path of a choice. The history does not record flows, so flows between the same two nodes are one branch.
     *
     * @param previous the nearest named element before the source, or else the source
     * @param flow the id of the first of these flows
     * @param labels the ids of the elements that name the branch: its named flows, or else its target
     */
    public record Branch(
            String definition, String previous, String source, String flow, String target, List<String> labels) {}

    private final Map<String, List<Branch>> byDefinition = new ConcurrentHashMap<>();

    private final RepositoryService repository;

    ModelBranches(RepositoryService repository) {
        this.repository = repository;
    }

    /** In the order of the flow. */
    public List<Branch> of(String definition) {
        return byDefinition.computeIfAbsent(
                definition,
                id -> FlowOrder.of(repository.getBpmnModelInstance(id)).stream()
                        .filter(ModelBranches::chooses)
                        .flatMap(node -> byTarget(node).stream())
                        .map(flows -> branch(id, flows))
                        .toList());
    }

    private static boolean chooses(FlowNode node) {
        Collection<List<SequenceFlow>> paths = byTarget(node);
        boolean conditional = paths.stream().flatMap(List::stream).anyMatch(it -> it.getConditionExpression() != null);
        return paths.size() > 1 && (conditional || node instanceof EventBasedGateway);
    }

    private static Collection<List<SequenceFlow>> byTarget(FlowNode node) {
        return node.getParentElement().getChildElementsByType(SequenceFlow.class).stream()
                .filter(it -> node.equals(it.getSource()))
                .collect(Collectors.groupingBy(SequenceFlow::getTarget, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static FlowNode namedBefore(FlowNode source) {
        Set<FlowNode> seen = new HashSet<>();
        for (FlowNode node = source; seen.add(node) && !node.getIncoming().isEmpty(); ) {
            node = node.getIncoming().iterator().next().getSource();
            if (StringUtils.hasText(node.getName())) {
                return node;
            }
        }
        return source;
    }

    private static Branch branch(String definition, List<SequenceFlow> flows) {
        SequenceFlow first = flows.get(0);
        String target = first.getTarget().getId();
        List<String> named = flows.stream()
                .filter(it -> it.getName() != null)
                .map(SequenceFlow::getId)
                .toList();
        String previous = namedBefore(first.getSource()).getId();
        return new Branch(
                definition,
                previous,
                first.getSource().getId(),
                first.getId(),
                target,
                named.isEmpty() ? List.of(target) : named);
    }
}
