package org.hito.workflow.validation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The process variables that Hito's code sets, each with the values to try when a BPMN model is validated by
 * simulation. They are loaded from {@code region/step-results.json}.
 *
 * @param starts the variables set when a process starts, by process id
 * @param entries by process id, the elements at which an imported initiative or project can start
 * @param steps the variables that each step sets, by element id, or else by {@link StandardSteps#behaviour}
 * @param verdicts by process id, the forms whose answers Hito's own check of the phase reads
 */
record StepResults(
        Map<String, Map<String, List<Object>>> starts,
        Map<String, List<String>> entries,
        Map<String, Map<String, List<Object>>> steps,
        Map<String, List<String>> verdicts) {

    static final String ANY_ID = "id";
    static final StepResults ALL = load();

    Map<String, List<Object>> atStartOf(String process) {
        Map<String, List<Object>> variables = new HashMap<>(starts.getOrDefault(process, Map.of()));
        variables.put("initiativeId", List.of(ANY_ID));
        return variables;
    }

    Map<String, List<Object>> of(FlowNode step) {
        return steps.getOrDefault(step.getId(), steps.getOrDefault(StandardSteps.behaviour(step), Map.of()));
    }

    private static StepResults load() {
        try (InputStream json = new ClassPathResource("region/step-results.json").getInputStream()) {
            return JsonMapper.shared().readValue(json, StepResults.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
