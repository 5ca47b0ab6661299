package org.hito.workflow.engine;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decision tables as they were deployed with a model. The engine keeps no history of them: callers record what they read. */
public interface Decisions {

    /** A row that applied, by its id, with what it says. */
    record Row(String id, Map<String, @Nullable Object> outputs) {
        public String text(String output) {
            return String.valueOf(outputs.get(output));
        }

        public boolean is(String output) {
            return Boolean.TRUE.equals(outputs.get(output));
        }
    }

    /**
     * @param version of the table
     * @param rows that applied, in the order of the table
     */
    record Evaluation(String decision, int version, Map<String, Object> inputs, List<Row> rows) {
        /** Decision and version as the trail names it. */
        public String reference() {
            return decision + ":" + version;
        }

        public List<String> rules() {
            return rows.stream().map(Row::id).toList();
        }
    }

    /** A table that several things are held against. */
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

    /** @param cells what it asks and answers, by the headings of the columns in their order; an empty one is left out */
    record Rule(String id, Map<String, String> cells) {}

    /** The rows of a table in their order; none where there never was that version. */
    List<Rule> rules(String decision, int version);

    /** Evaluates the table in the deployment of a process definition. */
    Evaluation evaluate(String processDefinitionId, String decision, Map<String, Object> inputs);
}
