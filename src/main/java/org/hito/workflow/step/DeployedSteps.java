package org.hito.workflow.step;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.hito.platform.sql.Rows;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Looks up the steps of deployed models, and the models that initiatives run on. */
@Component
public class DeployedSteps {

    /** The model of an initiative's newest instance of a process. */
    public record Run(UUID initiative, String process, String definition) {}

    private final Map<String, List<ModelStep>> byDefinition = new ConcurrentHashMap<>();
    private final RepositoryService repository;
    private final FormRoles roles;
    private final JdbcClient jdbc;

    DeployedSteps(RepositoryService repository, FormRoles roles, JdbcClient jdbc) {
        this.repository = repository;
        this.roles = roles;
        this.jdbc = jdbc;
    }

    /** Loads outside the map's lock, because a thread that waits for it may hold the last database connection. */
    public List<ModelStep> of(String definition) {
        List<ModelStep> steps = byDefinition.get(definition);
        if (steps == null) {
            steps = read(repository.getProcessDefinition(definition), List.of());
            byDefinition.put(definition, steps);
        }
        return steps;
    }

    private List<ModelStep> read(ProcessDefinition definition, List<String> callers) {
        String id = definition.getId();
        List<String> path =
                Stream.concat(callers.stream(), Stream.of(definition.getKey())).toList();
        return new StepOutline(repository.getBpmnModelInstance(id))
                .steps(
                        definition.getKey(),
                        id,
                        form -> roles.inDefinition(id, form).review(),
                        key -> called(key, definition.getDeploymentId(), path));
    }

    private List<ModelStep> called(String process, String deployment, List<String> callers) {
        if (!TaskAssignment.isOwn(process) || callers.contains(process)) {
            return List.of();
        }
        return repository
                .createProcessDefinitionQuery()
                .deploymentId(deployment)
                .processDefinitionKey(process)
                .list()
                .stream()
                .flatMap(it -> read(it, callers).stream())
                .toList();
    }

    public List<Run> runs(Collection<UUID> initiatives) {
        return jdbc.sql("""
                        SELECT DISTINCT ON (about, key) about::uuid AS initiative, key AS process, definition
                        FROM engine_process WHERE about = ANY (?) ORDER BY about, key, ended DESC NULLS FIRST, begun DESC
                        """)
                .param(initiatives.stream().map(UUID::toString).toArray(String[]::new))
                .query(Rows.of(Run.class))
                .list();
    }
}
