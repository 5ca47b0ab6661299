package org.hito.organisation.register;

/** Builds SQL that resolves an organisation id to the organisation that it was merged into, if any. */
public final class SurvivingOrganisationSql {

    private SurvivingOrganisationSql() {}

    /**
     * A join that gives the survivor's {@code id} and {@code name}. It looks up each row separately: with an ordinary join
     * and an as-of date, PostgreSQL reads all organisations, because it does not know that their ids are unique.
     *
     * @param column the column with the id
     */
    public static String join(String alias, String column) {
        return """
                JOIN LATERAL (SELECT id, name FROM organisation
                  WHERE id = (SELECT coalesce(merged_into, id) FROM organisation WHERE id = %s) OFFSET 0) %s ON true
                """.formatted(column, alias);
    }
}
