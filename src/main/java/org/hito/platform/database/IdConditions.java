package org.hito.platform.database;

/** Builds SQL conditions for lists of ids, which may have one element or thousands. */
public final class IdConditions {

    private IdConditions() {}

    /** Equivalent to {@code = ANY}, but spares PostgreSQL from estimating the rows of each id whenever it plans the query. */
    public static String ids(String column, String parameter) {
        return "%s IN (SELECT unnest(CAST((SELECT :%s) AS uuid[])))".formatted(column, parameter);
    }

    /** The SQL that follows {@code =}, and the value of its single parameter. */
    public record Operand(String sql, Object value) {}

    /** Treats a single value separately, because PostgreSQL reuses the plan for one value but plans each array anew. */
    public static Operand anyOf(Object[] values) {
        return values.length == 1 ? new Operand("?", values[0]) : new Operand("ANY (?)", values);
    }
}
