package org.hito.workflow.engine;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.impl.RepositoryServiceImpl;
import org.camunda.bpm.engine.impl.core.model.PropertyMapKey;
import org.camunda.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.stereotype.Component;

/** Looks up the form, assignees and due date that a deployed BPMN model gives each user task. */
@Component
public class TaskAssignments {

    /** By element id. {@link TaskWatcherPlugin} fills it while the engine parses a model. */
    static final PropertyMapKey<String, TaskAssignment> PROPERTY = new PropertyMapKey<>("hitoAssignments");

    private final RepositoryServiceImpl repository;
    private final Map<String, Map<String, TaskAssignment>> byDefinition = new ConcurrentHashMap<>();

    TaskAssignments(RepositoryService repository) {
        this.repository = (RepositoryServiceImpl) repository;
    }

    /** A step that is done again goes back to its own holders, unless the director could have done it the first time. */
    public TaskAssignment of(String definition, String element, String form) {
        TaskAssignment drawn = Objects.requireNonNull(in(definition).get(element), element);
        if (!drawn.hasDynamicForm()) {
            return drawn;
        }
        return in(definition).values().stream()
                .filter(it -> it.form().equals(form) && !it.includesDirector())
                .findFirst()
                .orElse(drawn);
    }

    /**
     * The tasks whose people may not do this one: their forms by element id. The rule also binds a chamber's own step that another
     * task names, so that it holds in whichever order the two are done.
     */
    public Map<String, String> differentFrom(String definition, String element, String form) {
        Map<String, TaskAssignment> all = in(definition);
        List<String> own = hasFixedForm(definition, element)
                ? List.of(element)
                : all.keySet().stream()
                        .filter(it -> Objects.requireNonNull(all.get(it)).form().equals(form))
                        .toList();
        Set<String> named = all.entrySet().stream()
                .filter(it -> own.contains(it.getKey()))
                .flatMap(it -> it.getValue().differentFrom().stream())
                .collect(Collectors.toSet());
        return all.entrySet().stream()
                .filter(it -> named.contains(it.getKey())
                        || (!Collections.disjoint(it.getValue().differentFrom(), own) && !ShippedModels.hasForm(form)))
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().form()));
    }

    /** Whether doing one of the process's tasks can exclude a person from another, as in a request. */
    public boolean excludesPeople(String definition, String process) {
        return TaskAssignment.isOwn(process)
                || in(definition).values().stream()
                        .anyMatch(it -> !it.differentFrom().isEmpty());
    }

    /** Whether the element always shows the same form. */
    public boolean hasFixedForm(String definition, String element) {
        TaskAssignment drawn = in(definition).get(element);
        return drawn != null && !drawn.hasDynamicForm();
    }

    /** The forms of the model's ordinary user tasks: those that have one fixed form and one holder at a time. */
    public Set<String> singleTaskForms(String definition) {
        ProcessDefinitionEntity model = (ProcessDefinitionEntity) repository.getDeployedProcessDefinition(definition);
        return in(definition).entrySet().stream()
                .filter(it -> !model.findActivity(it.getKey()).isMultiInstance())
                .map(it -> it.getValue().form())
                .collect(Collectors.toSet());
    }

    private Map<String, TaskAssignment> in(String definition) {
        return byDefinition.computeIfAbsent(
                definition,
                id -> new TreeMap<>(((ProcessDefinitionEntity) repository.getDeployedProcessDefinition(id))
                        .getProperties()
                        .get(PROPERTY)));
    }
}
