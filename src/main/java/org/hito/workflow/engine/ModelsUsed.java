package org.hito.workflow.engine;

import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the versions of the models and forms that given processes used. */
@Component
public class ModelsUsed {

    private final JdbcClient jdbc;
    private final RepositoryService repository;
    private final DeployedForms forms;

    ModelsUsed(JdbcClient jdbc, RepositoryService repository, DeployedForms forms) {
        this.jdbc = jdbc;
        this.repository = repository;
        this.forms = forms;
    }

    /** @param task the id of a user task that was reached, or null */
    private record Reached(
            String definition, String reference, @Nullable String task) {}

    /**
     * Returns the models of the processes with these business keys, the forms of the steps that they reached, and the models
     * that called them. Each is {@code key:version}, as in audit entries. The keys are those of votes, which are never
     * migrated. A caller is listed with the model that it followed when the vote began.
     */
    public SortedSet<String> of(Collection<String> businessKeys) {
        SortedSet<String> references = new TreeSet<>();
        jdbc.sql("""
                        WITH own AS MATERIALIZED (SELECT id, definition, caller, begun FROM engine_process WHERE about = ANY (?))
                        SELECT DISTINCT d.id_, d.key_ || ':' || d.version_, a.element
                        FROM own JOIN act_re_procdef d ON d.id_ = own.definition
                        LEFT JOIN engine_step a ON a.process = own.id AND a.type = 'userTask'
                        UNION SELECT d.id_, d.key_ || ':' || d.version_, NULL
                        FROM own JOIN engine_process caller ON caller.id = own.caller

                          JOIN act_re_procdef d ON d.id_ = coalesce((
                            SELECT m.source FROM engine_migration m
                            WHERE m.process = caller.id AND m.at >= own.begun AT TIME ZONE 'UTC' ORDER BY m.version LIMIT 1), caller.definition)
                        """)
                .param(businessKeys.toArray(String[]::new))
                .query((row, n) -> new Reached(row.getString(1), row.getString(2), row.getString(3)))
                .list()
                .forEach(it -> {
                    references.add(it.reference);
                    if (it.task != null) {
                        references.add(form(it.definition, it.task));
                    }
                });
        return references;
    }

    private String form(String definition, String task) {
        BpmnModelInstance model = repository.getBpmnModelInstance(definition);
        UserTask step = model.getModelElementById(task);
        return forms.of(definition, step.getCamundaFormRef()).reference();
    }
}
