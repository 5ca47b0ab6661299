package org.hito.workflow.engine;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the DMN decision tables deployed with the models. The engine stores no history of evaluations, so callers record
 * the results.
 */
public interface Decisions {

    /** A matching row, with its id and outputs. */
    record Row(String id, Map<String, @Nullable Object> outputs) {
        public String text(String output) {
            return String.valueOf(outputs.get(output));
        }

        public boolean is(String output) {
            return Boolean.TRUE.equals(outputs.get(output));
        }
    }

    /**
     * @param version the table's version
     * @param rows the matching rows, in table order
     */
    record Evaluation(String decision, int version, Map<String, Object> inputs, List<Row> rows) {
        /** Returns the decision and version as the audit log refers to them. */
        public String reference() {
            return decision + ":" + version;
        }

        public List<String> rules() {
            return rows.stream().map(Row::id).toList();
        }
    }

    /** A loaded table that can be evaluated repeatedly. */
    interface Table {
        Evaluation evaluate(Map<String, Object> inputs);
    }

    /** The newest version of a table, whichever process uses it. */
    Table latest(String decision);

    /**
     * The newest version of a table, completed by the one that ships with Hito. The shipped table answers whenever no row of the newest
     * one names the value of the key input. A row that matches every value names none.
     *
     * @param resource the class path of the shipped table
     * @param key an input of type string
     */
    Table latestWithDefaults(String decision, String resource, String key);

    /** Whether the newest version of a table has a column that reads this input. */
    boolean reads(String decision, String input);

    /** @param cells the row's conditions and outputs by column heading, in column order, without empty cells */
    record Rule(String id, Map<String, String> cells) {}

    /** Returns a table's rows in order; empty if the version does not exist. */
    List<Rule> rules(String decision, int version);

    /** Evaluates the table in the deployment of a process definition. */
    Evaluation evaluate(String processDefinitionId, String decision, Map<String, Object> inputs);
}
