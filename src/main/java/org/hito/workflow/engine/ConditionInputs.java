package org.hito.workflow.engine;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.ConditionExpression;
import org.camunda.bpm.model.dmn.Dmn;
import org.camunda.bpm.model.dmn.instance.InputExpression;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.springframework.stereotype.Component;

/**
 * Checks whether the BPMN conditions and decision tables that a chamber has customised read any of the given variables,
 * in any of its processes.
 */
@Component
public class ConditionInputs {

    private static final Pattern NAME = Pattern.compile("\\w+");

    private final Map<String, Set<String>> byDeployment = new ConcurrentHashMap<>();
    private final RepositoryService repository;

    ConditionInputs(RepositoryService repository) {
        this.repository = repository;
    }

    /** Covers the definition's own release and the active one, which its later phases will follow. */
    public boolean readsAny(String definition, Collection<String> names) {
        ProcessDefinition own = repository.getProcessDefinition(definition);
        ProcessDefinition active = repository
                .createProcessDefinitionQuery()
                .processDefinitionKey("initiative-lifecycle")
                .latestVersion()
                .singleResult();
        return Stream.of(own, active).anyMatch(it -> !Collections.disjoint(in(it.getDeploymentId()), names));
    }

    /** Loads outside the map's lock, because a thread that waits for it may hold the last database connection. */
    private Set<String> in(String deployment) {
        Set<String> names = byDeployment.get(deployment);
        if (names == null) {
            names = DeployedRegionFiles.files(repository, deployment).entrySet().stream()
                    .flatMap(it -> expressions(it.getKey(), new ByteArrayInputStream(it.getValue())))
                    .flatMap(it -> NAME.matcher(it.getTextContent()).results())
                    .map(MatchResult::group)
                    .collect(Collectors.toSet());
            byDeployment.put(deployment, names);
        }
        return names;
    }

    private static Stream<? extends ModelElementInstance> expressions(String file, InputStream content) {
        if (file.endsWith(".bpmn")) {
            return Bpmn.readModelFromStream(content).getModelElementsByType(ConditionExpression.class).stream();
        }
        return file.endsWith(".dmn")
                ? Dmn.readModelFromStream(content).getModelElementsByType(InputExpression.class).stream()
                : Stream.empty();
    }
}
