package org.hito.organisation.correction;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Deletes an organisation and the database rows that belong to it. Pages shown as of an earlier date still read their old
 * versions.
 */
@Component
class OrganisationRows {

    /** The tables whose rows go with the organisation. A row in any other table prevents its annulment. */
    static final Set<String> TABLES = Set.of(
            "actor",
            "actor_contact",
            "enrolment",
            "organisation",
            "organisation_activity",
            "organisation_alike",
            "organisation_identity",
            "organisation_uncompared");

    private static final String CONTACTS = "SELECT id FROM actor_contact WHERE organisation = ANY (?)";

    private final JdbcClient jdbc;

    OrganisationRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Keeps out changes, and new rows that refer to the organisation. */
    void lock(UUID... ids) {
        jdbc.sql("SELECT id FROM organisation WHERE id = ANY (?) ORDER BY id FOR UPDATE")
                .param(ids)
                .query(UUID.class)
                .list();
    }

    /** The organisation and the duplicates that were merged into it. */
    List<UUID> withDuplicates(UUID id) {
        return jdbc.sql("SELECT id FROM organisation WHERE :id IN (id, merged_into) ORDER BY id")
                .param("id", id)
                .query(UUID.class)
                .list();
    }

    /** The initiatives in which it is a participant or was proposed. */
    List<UUID> initiatives(UUID id) {
        return jdbc.sql("""
                        SELECT initiative FROM actor WHERE organisation = :id
                        UNION SELECT initiative FROM enrolment WHERE organisation = :id ORDER BY 1
                        """).param("id", id).query(UUID.class).list();
    }

    /** The organisation must have left its initiatives. */
    void delete(UUID[] ids) {
        for (String sql : List.of(
                "DELETE FROM actor_consent_link WHERE contact IN (" + CONTACTS + ")",
                "DELETE FROM actor_contact_value WHERE contact IN (" + CONTACTS + ")",
                "DELETE FROM actor_contact WHERE organisation = ANY (?)",
                "DELETE FROM organisation_activity WHERE id = ANY (?)",
                "DELETE FROM organisation_identity WHERE organisation = ANY (?)",
                "DELETE FROM organisation WHERE id = ANY (?)")) {
            jdbc.sql(sql).param(ids).update();
        }
    }
}
