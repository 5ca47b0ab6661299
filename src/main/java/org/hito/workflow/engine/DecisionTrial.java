package org.hito.workflow.engine;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.dmn.engine.DmnDecision;
import org.camunda.bpm.dmn.engine.DmnEngine;
import org.camunda.bpm.dmn.engine.impl.DefaultDmnEngineConfiguration;
import org.springframework.util.ConcurrentLruCache;

/** Evaluates a decision table that is not deployed. It runs FEEL only, and the table must have passed the model check. */
public final class DecisionTrial {

    private static final int CACHED_RESULTS = 500;

    private static final DmnEngine ENGINE = engine();

    private final DmnDecision table;

    private final ConcurrentLruCache<Map<String, Object>, Optional<List<Map<String, Object>>>> results =
            new ConcurrentLruCache<>(CACHED_RESULTS, this::run);

    public DecisionTrial(String decision, byte[] content) {
        this.table = ENGINE.parseDecision(decision, new ByteArrayInputStream(content));
    }

    /** The outputs of each matching rule; empty if the table fails for these inputs. */
    public Optional<List<Map<String, Object>>> evaluate(Map<String, Object> inputs) {
        return results.get(inputs);
    }

    private Optional<List<Map<String, Object>>> run(Map<String, Object> inputs) {
        try {
            return Optional.of(ENGINE.evaluateDecisionTable(table, inputs).getResultList());
        } catch (RuntimeException failed) {
            return Optional.empty();
        }
    }

    private static DmnEngine engine() {
        DefaultDmnEngineConfiguration configuration = new DefaultDmnEngineConfiguration();
        configuration.setScriptEngineResolver(language -> new NoScripts().getScriptEngine(language, false));
        configuration.setElProvider(expression -> {
            throw new UnsupportedOperationException("Decision tables use FEEL only");
        });
        return configuration.buildEngine();
    }
}
