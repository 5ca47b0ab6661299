package org.hito.council.body;

/** Builds the SQL expression for the name that a council body had at a given time; the counterpart of {@link Body#nameAt}. */
public final class BodyNameSql {

    private BodyNameSql() {}

    /** An expression for the name that {@code council_body b} had at the moment in this column. */
    public static String at(String column) {
        return """
               coalesce((SELECT former.name
                 FROM json_to_recordset(b.former_names::json) AS former (name text, until timestamptz)
                 WHERE former.until >= %s ORDER BY former.until LIMIT 1), b.name)""".formatted(column);
    }
}
