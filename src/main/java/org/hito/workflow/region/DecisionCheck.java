package org.hito.workflow.region;

import java.io.ByteArrayInputStream;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.dmn.Dmn;
import org.camunda.bpm.model.dmn.DmnModelInstance;
import org.camunda.bpm.model.dmn.instance.Decision;
import org.camunda.bpm.model.dmn.instance.InputExpression;
import org.camunda.bpm.model.dmn.instance.Output;
import org.camunda.bpm.model.dmn.instance.OutputEntry;
import org.jspecify.annotations.Nullable;

/** A region changes the rules of a decision table; what is asked and answered stays. */
final class DecisionCheck {

    private DecisionCheck() {}

    /** @param standard the table of the same name that comes with Hito, or null */
    static void check(String file, byte[] content, byte @Nullable [] standard, List<ModelFault> faults) {
        DmnModelInstance table;
        try {
            table = Dmn.readModelFromStream(new ByteArrayInputStream(content));
        } catch (RuntimeException unreadable) {
            faults.add(ModelFault.error(file, "", "dmn-unreadable"));
            return;
        }
        Collection<Decision> decisions = table.getModelElementsByType(Decision.class);
        String id = file.substring(file.lastIndexOf('/') + 1).replace(".dmn", "");
        if (decisions.size() != 1 || !id.equals(decisions.iterator().next().getId())) {
            faults.add(ModelFault.error(file, "", "dmn-id", id));
        }
        if (standard == null) {
            faults.add(ModelFault.error(file, "", "dmn-unused"));
            return;
        }
        DmnModelInstance before = Dmn.readModelFromStream(new ByteArrayInputStream(standard));
        List<String> columns = columns(before);
        if (!columns(table).equals(columns)) {
            faults.add(ModelFault.error(file, "", "dmn-columns", String.join(", ", columns)));
        }
        Set<String> gone = answers(before);
        gone.removeAll(answers(table));
        if (!gone.isEmpty()) {
            faults.add(ModelFault.error(file, "", "dmn-results", String.join(", ", gone)));
        }
    }

    /** What its rules say, as far as it is a constant. */
    private static Set<String> answers(DmnModelInstance table) {
        return table.getModelElementsByType(OutputEntry.class).stream()
                .map(it -> it.getText().getTextContent().strip())
                .filter(it -> it.startsWith("\""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> columns(DmnModelInstance table) {
        return Stream.concat(
                        table.getModelElementsByType(InputExpression.class).stream()
                                .map(it -> it.getText().getTextContent().strip()),
                        table.getModelElementsByType(Output.class).stream().map(Output::getName))
                .toList();
    }
}
