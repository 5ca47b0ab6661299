package org.hito.workflow.logic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.prefill.AnswersInForce;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.validation.ConnectedModel;
import org.hito.workflow.validation.CustomVariables;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.hito.workflow.validation.CustomVariables.MemberAnswers;
import org.hito.workflow.validation.MemberCondition;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the form answers that the conditions and decision tables of a BPMN process need, from the stored forms. Camunda
 * keeps no copy, so an answer is still available when a phase is repeated or a process is migrated, and erasing it
 * leaves nothing in the engine.
 */
@Component
public class ProcessAnswers {

    private final RepositoryService repository;
    private final FormEntries entries;
    private final AnswersInForce inForce;
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final FormRoles roles;
    private final Map<String, CustomVariables> byDefinition = new ConcurrentHashMap<>();

    ProcessAnswers(
            RepositoryService repository,
            FormEntries entries,
            AnswersInForce inForce,
            JdbcClient jdbc,
            JsonMapper json,
            FormRoles roles) {
        this.repository = repository;
        this.entries = entries;
        this.inForce = inForce;
        this.jdbc = jdbc;
        this.json = json;
        this.roles = roles;
    }

    /** The keys of the answers that a condition or table reads and that differ between two versions of a form's data. */
    public List<String> changed(String definitionId, String form, ObjectNode before, ObjectNode after) {
        return variables(definitionId).answers().getOrDefault(form, List.of()).stream()
                .filter(it -> !Objects.equals(
                        value(it.kind(), before.path(it.name())), value(it.kind(), after.path(it.name()))))
                .map(CustomVariables.Variable::name)
                .toList();
    }

    public CustomVariables variables(String definitionId) {
        return byDefinition.computeIfAbsent(definitionId, this::load);
    }

    /** The newest answer. Without one, a checkbox is false and anything else is null. */
    @Nullable
    Object latest(DelegateExecution execution, String name, Supplier<Optional<UUID>> initiative) {
        CustomVariables own = variables(execution.getProcessDefinitionId());
        String businessKey = execution.getProcessBusinessKey();
        Optional<MemberAnswers> members = own.memberAnswers(name);
        if (members.isPresent()) {
            return MemberCondition.of(name).orElseThrow().holds(ofMembers(businessKey, members.get()));
        }
        Optional<ObjectNode> data = own.sources(name).stream()
                .flatMap(it -> (it.ofInitiative()
                                ? initiative.get().flatMap(id -> inForce.of(id, it.form()))
                                : newest(businessKey, List.of(it.form()), name))
                        .stream())
                .findFirst()
                .or(() -> newest(businessKey, own.formsAsking(name), name));
        return value(
                own.named(name).get(0).kind(), data.map(it -> it.path(name)).orElse(MissingNode.getInstance()));
    }

    /** A repeated field that was left empty or was hidden erases nothing. */
    private Optional<ObjectNode> newest(String businessKey, List<String> forms, String name) {
        return entries.about(businessKey).stream()
                .filter(it -> forms.contains(it.form()))
                .filter(it -> it.data().has(name)
                        || !roles.of(it.deployment(), it.process(), it.form())
                                .repeated()
                                .containsKey(name))
                .reduce((earlier, later) -> later)
                .map(FormEntry::data);
    }

    /** The answers of the step's last run, whose tasks were all open when the last of them was created. */
    private List<Map<String, Optional<Object>>> ofMembers(String businessKey, MemberAnswers step) {
        return jdbc
                .sql("""
                        WITH answer AS (
                          SELECT DISTINCT ON (e.task) e.data, t.created, t.done_at
                          FROM inbox_entry e JOIN inbox_task t ON t.id = e.task
                          WHERE e.business_key = ? AND e.form = ? ORDER BY e.task, e.at DESC)
                        SELECT data FROM answer, (SELECT max(created) AS opened FROM answer) last_run
                        WHERE created = opened OR done_at > opened
                        """)
                .params(businessKey, step.form())
                .query((row, n) -> json.readTree(row.getString("data")))
                .list()
                .stream()
                .map(data -> step.answers().stream()
                        .collect(Collectors.toMap(
                                CustomVariables.Variable::name,
                                it -> Optional.ofNullable(value(it.kind(), data.path(it.name()))))))
                .toList();
    }

    private static @Nullable Object value(Kind kind, JsonNode answer) {
        return switch (kind) {
            case BOOLEAN -> answer.isBoolean() && answer.booleanValue();
            case NUMBER -> answer.isNumber() ? CustomVariables.number(answer.decimalValue()) : null;
            case CHOICE, DATE, TEXT -> answer.isString() ? answer.stringValue() : null;
        };
    }

    private CustomVariables load(String definitionId) {
        ProcessDefinition definition = repository.getProcessDefinition(definitionId);
        Map<String, byte[]> files = new HashMap<>();
        repository
                .getDeploymentResources(definition.getDeploymentId())
                .forEach(it -> files.put(it.getName(), it.getBytes()));
        String file = definition.getResourceName();
        // The engine's cached model is not safe to read from several threads.
        return CustomVariables.of(file, ConnectedModel.read(Objects.requireNonNull(files.get(file))), files, Set.of());
    }
}
