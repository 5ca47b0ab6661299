package org.hito.platform.database;

/** Conditions for lists of ids that may have thousands. */
public final class Among {

    private Among() {}

    /** As {@code = ANY}, for which PostgreSQL would estimate the rows of each id anew whenever it plans. */
    public static String ids(String column, String parameter) {
        return "%s IN (SELECT unnest(CAST((SELECT :%s) AS uuid[])))".formatted(column, parameter);
    }
}
