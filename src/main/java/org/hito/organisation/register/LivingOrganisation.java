package org.hito.organisation.register;

/** For statements about things that name an organisation which may have been merged into another since. */
public final class LivingOrganisation {

    private LivingOrganisation() {}

    /**
     * A join that gives {@code id} and {@code name} of what has become of it. Each is looked up by itself: in an ordinary join PostgreSQL
     * reads all organisations of an earlier day, since it cannot tell that their ids are unique.
     *
     * @param column holds the id
     */
    public static String join(String alias, String column) {
        return """
                JOIN LATERAL (SELECT id, name FROM organisation
                  WHERE id = (SELECT coalesce(merged_into, id) FROM organisation WHERE id = %s) OFFSET 0) %s ON true
                """
                .formatted(column, alias);
    }
}
