package org.hito.workflow.logic;

import java.io.ByteArrayInputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.hito.workflow.region.OwnVariables;
import org.hito.workflow.region.OwnVariables.Kind;
import org.hito.workflow.task.FormEntries;
import org.hito.workflow.task.FormEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the answers that a process needs from the submitted forms. The engine stores no copy, so an answer is still available in a later round
 * or after a migration, and an erasure leaves nothing behind.
 */
@Component
public class ProcessAnswers {

    private final RepositoryService repository;
    private final FormEntries entries;
    private final Map<String, OwnVariables> byDefinition = new ConcurrentHashMap<>();

    ProcessAnswers(RepositoryService repository, FormEntries entries) {
        this.repository = repository;
        this.entries = entries;
    }

    /** The keys of the answers that a condition or table reads and that differ between two versions of a form's data. */
    public List<String> changed(String definitionId, String form, ObjectNode before, ObjectNode after) {
        return variables(definitionId).answers().getOrDefault(form, List.of()).stream()
                .filter(it -> !Objects.equals(
                        value(it.kind(), before.path(it.name())), value(it.kind(), after.path(it.name()))))
                .map(OwnVariables.Variable::name)
                .toList();
    }

    public OwnVariables variables(String definitionId) {
        return byDefinition.computeIfAbsent(definitionId, this::load);
    }

    /** The newest answer. Without one, a checkbox is false and anything else is null. */
    @Nullable
    Object latest(DelegateExecution execution, String name) {
        OwnVariables own = variables(execution.getProcessDefinitionId());
        JsonNode answer = own.formsAsking(name).stream()
                .flatMap(form -> entries.newestAbout(execution.getProcessBusinessKey(), form).stream())
                .max(Comparator.comparing(FormEntry::at))
                .map(it -> it.data().path(name))
                .orElse(MissingNode.getInstance());
        return value(own.named(name).get(0).kind(), answer);
    }

    private static @Nullable Object value(Kind kind, JsonNode answer) {
        return switch (kind) {
            case BOOLEAN -> answer.isBoolean() && answer.booleanValue();
            case NUMBER -> answer.isNumber() ? OwnVariables.number(answer.decimalValue()) : null;
            case CHOICE, DATE, TEXT -> answer.isString() ? answer.stringValue() : null;
        };
    }

    private OwnVariables load(String definitionId) {
        ProcessDefinition definition = repository.getProcessDefinition(definitionId);
        Map<String, byte[]> files = new HashMap<>();
        repository
                .getDeploymentResources(definition.getDeploymentId())
                .forEach(it -> files.put(it.getName(), it.getBytes()));
        String file = definition.getResourceName();
        // The engine's cached model is not safe to read from several threads.
        return OwnVariables.of(
                file, Bpmn.readModelFromStream(new ByteArrayInputStream(files.get(file))), files, Set.of());
    }
}
