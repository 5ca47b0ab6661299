package org.hito.platform.database;

/** Conditions for lists of ids, which may have one or thousands. */
public final class Among {

    private Among() {}

    /** As {@code = ANY}, for which PostgreSQL would estimate the rows of each id anew whenever it plans. */
    public static String ids(String column, String parameter) {
        return "%s IN (SELECT unnest(CAST((SELECT :%s) AS uuid[])))".formatted(column, parameter);
    }

    /** What stands after {@code =}, with the value of its one parameter. */
    public record Asked(String sql, Object value) {}

    /** PostgreSQL keeps its plan for one value, and makes a new one for each array. */
    public static Asked these(Object[] values) {
        return values.length == 1 ? new Asked("?", values[0]) : new Asked("ANY (?)", values);
    }
}
