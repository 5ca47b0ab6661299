package org.hito.workflow.engine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.camunda.bpm.dmn.engine.DmnDecision;
import org.camunda.bpm.dmn.engine.DmnEngine;
import org.camunda.bpm.dmn.engine.delegate.DmnDecisionTableEvaluationEvent;
import org.camunda.bpm.dmn.engine.delegate.DmnEvaluatedDecisionRule;
import org.camunda.bpm.dmn.engine.impl.DefaultDmnEngineConfiguration;
import org.camunda.bpm.dmn.engine.impl.DmnDecisionTableImpl;
import org.camunda.bpm.dmn.engine.impl.DmnDecisionTableInputImpl;
import org.camunda.bpm.dmn.engine.impl.DmnDecisionTableOutputImpl;
import org.camunda.bpm.dmn.engine.impl.DmnDecisionTableRuleImpl;
import org.camunda.bpm.dmn.engine.impl.DmnExpressionImpl;
import org.camunda.bpm.dmn.engine.impl.type.DefaultTypeDefinition;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DecisionDefinition;
import org.hito.audit.Comparison.Row;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.hito.workflow.engine.Decisions.Evaluation;
import org.hito.workflow.engine.Decisions.Rule;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/**
 * Evaluates DMN decision tables with Camunda. It uses its own listener, because the engine's result does not name the
 * matching rows.
 */
@Component
class CamundaDecisions implements Decisions {

    private static final int LATELY = 2_000;

    private static final Pattern OF_THE_MOMENT = Pattern.compile("\\b(now|today)\\s*\\(");

    /** @param timeless whether its results are independent of the current time */
    private record ParsedTable(DmnDecision table, boolean timeless) {}

    private record Definition(String id, String key, int version) {

        static Definition of(DecisionDefinition deployed) {
            return new Definition(deployed.getId(), deployed.getKey(), deployed.getVersion());
        }
    }

    private record CacheKey(ParsedTable decision, Map<String, Object> inputs) {}

    private final RepositoryService repository;
    private final ThreadLocal<List<Row>> applied = new ThreadLocal<>();
    private final Map<String, ParsedTable> parsed = new ConcurrentHashMap<>();
    private final Map<List<String>, Definition> byProcess = new ConcurrentHashMap<>();
    private final JdbcClient jdbc;
    private final DmnEngine engine;

    /** Caches results, because a table gives the same result for the same inputs and pages repeat them often. */
    private final ConcurrentLruCache<CacheKey, List<Row>> said = new ConcurrentLruCache<>(LATELY, this::rows);

    CamundaDecisions(RepositoryService repository, JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.repository = repository;
        DefaultDmnEngineConfiguration configuration = new DefaultDmnEngineConfiguration();
        configuration.setCustomPostDecisionTableEvaluationListeners(List.of(this::evaluated));
        this.engine = configuration.buildEngine();
    }

    @Override
    public Evaluation evaluate(String processDefinitionId, String decision, Map<String, Object> inputs) {
        Definition definition = byProcess.computeIfAbsent(
                List.of(processDefinitionId, decision), it -> deployedWith(processDefinitionId, decision));
        return evaluate(definition, inputs);
    }

    private Definition deployedWith(String processDefinitionId, String decision) {
        DecisionDefinition definition = repository
                .createDecisionDefinitionQuery()
                .deploymentId(
                        repository.getProcessDefinition(processDefinitionId).getDeploymentId())
                .decisionDefinitionKey(decision)
                .singleResult();
        if (definition == null) {
            throw new IllegalStateException("No decision " + decision + " was deployed with " + processDefinitionId);
        }
        return Definition.of(definition);
    }

    @Override
    public Table latest(String decision) {
        Definition definition = newest(decision);
        return inputs -> evaluate(definition, inputs);
    }

    @Override
    public Table latestWithDefaults(String decision, String resource, String key) {
        Definition definition = newest(decision);
        ParsedTable deployed = known(definition);
        return inputs -> evaluate(
                definition,
                names(deployed.table, String.valueOf(inputs.get(key))) ? deployed : shipped(decision, resource),
                inputs);
    }

    private ParsedTable shipped(String decision, String resource) {
        return parsed.computeIfAbsent(resource, it -> parse(new ClassPathResource(it), decision));
    }

    /** Whether a condition of some row contains the value as a string literal. */
    private static boolean names(DmnDecision decision, String value) {
        String literal = '"' + value + '"';
        return decision.getDecisionLogic() instanceof DmnDecisionTableImpl table
                && table.getRules().stream()
                        .flatMap(it -> it.getConditions().stream())
                        .map(DmnExpressionImpl::getExpression)
                        .anyMatch(it -> it != null && it.contains(literal));
    }

    @Override
    public boolean reads(String decision, String input) {
        return known(newest(decision)).table.getDecisionLogic() instanceof DmnDecisionTableImpl table
                && table.getInputs().stream()
                        .map(it -> it.getExpression().getExpression())
                        .anyMatch(it -> it != null && it.contains(input));
    }

    /** Every status needs this. The engine's query for the latest version costs several times as much. */
    private Definition newest(String decision) {
        List<Definition> all = RequestCache.read(
                new Newest(),
                () -> jdbc.sql(
                                "SELECT DISTINCT ON (key_) id_ AS id, key_ AS key, version_ AS version FROM act_re_decision_def ORDER BY key_, version_ DESC")
                        .query(Rows.of(Definition.class))
                        .list());
        return all.stream()
                .filter(it -> it.key().equals(decision))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The decision table " + decision + " is not deployed"));
    }

    private record Newest() {}

    @Override
    public List<Rule> rules(String decision, int version) {
        DecisionDefinition definition = repository
                .createDecisionDefinitionQuery()
                .decisionDefinitionKey(decision)
                .decisionDefinitionVersion(version)
                .singleResult();
        return definition != null
                        && known(Definition.of(definition)).table.getDecisionLogic()
                                instanceof DmnDecisionTableImpl table
                ? table.getRules().stream().map(it -> rule(table, it)).toList()
                : List.of();
    }

    private static Rule rule(DmnDecisionTableImpl table, DmnDecisionTableRuleImpl rule) {
        Map<String, String> cells = new LinkedHashMap<>();
        for (int i = 0; i < table.getInputs().size(); i++) {
            DmnDecisionTableInputImpl column = table.getInputs().get(i);
            add(cells, column.getName(), column.getId(), rule.getConditions().get(i));
        }
        for (int i = 0; i < table.getOutputs().size(); i++) {
            DmnDecisionTableOutputImpl column = table.getOutputs().get(i);
            add(
                    cells,
                    column.getName(),
                    column.getOutputName(),
                    rule.getConclusions().get(i));
        }
        return new Rule(rule.getId(), Collections.unmodifiableMap(cells));
    }

    /** @param key used if the column has no heading */
    private static void add(Map<String, String> cells, @Nullable String heading, String key, DmnExpressionImpl cell) {
        if (cell.getExpression() != null && !cell.getExpression().isBlank()) {
            cells.merge(heading == null ? key : heading, cell.getExpression(), (one, other) -> one + ", " + other);
        }
    }

    private ParsedTable known(Definition definition) {
        return parsed.computeIfAbsent(
                definition.id(), id -> parse(() -> repository.getDecisionModel(id), definition.key()));
    }

    private Evaluation evaluate(Definition definition, Map<String, Object> inputs) {
        return evaluate(definition, known(definition), inputs);
    }

    private Evaluation evaluate(Definition definition, ParsedTable known, Map<String, Object> inputs) {
        CacheKey asked = new CacheKey(known, Collections.unmodifiableMap(new LinkedHashMap<>(inputs)));
        return new Evaluation(
                definition.key(), definition.version(), asked.inputs, known.timeless ? said.get(asked) : rows(asked));
    }

    private List<Row> rows(CacheKey asked) {
        try {
            engine.evaluateDecisionTable(asked.decision.table, asked.inputs);
            List<Row> rows = applied.get();
            return rows == null ? List.of() : List.copyOf(rows);
        } finally {
            applied.remove();
        }
    }

    private ParsedTable parse(InputStreamSource source, String decision) {
        try (InputStream stream = source.getInputStream()) {
            byte[] model = stream.readAllBytes();
            return new ParsedTable(
                    acceptingAnyNumber(engine.parseDecision(decision, new ByteArrayInputStream(model))),
                    isTimeless(new String(model, StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An answer may have decimals, or be an amount in pesos that is too large for an {@code integer} column. */
    private static DmnDecision acceptingAnyNumber(DmnDecision decision) {
        if (decision.getDecisionLogic() instanceof DmnDecisionTableImpl table) {
            table.getInputs().stream()
                    .map(DmnDecisionTableInputImpl::getExpression)
                    .filter(it -> it.getTypeDefinition().getTypeName().matches("integer|long"))
                    .forEach(it -> it.setTypeDefinition(new DefaultTypeDefinition()));
        }
        return decision;
    }

    static boolean isTimeless(String model) {
        return !OF_THE_MOMENT.matcher(model).find();
    }

    private void evaluated(DmnDecisionTableEvaluationEvent event) {
        List<Row> rows = new ArrayList<>();
        for (DmnEvaluatedDecisionRule rule : event.getMatchingRules()) {
            Map<String, @Nullable Object> outputs = new LinkedHashMap<>();
            rule.getOutputEntries()
                    .forEach((name, output) ->
                            outputs.put(name, output.getValue().getValue()));
            rows.add(new Row(rule.getId(), Collections.unmodifiableMap(outputs)));
        }
        applied.set(rows);
    }
}
