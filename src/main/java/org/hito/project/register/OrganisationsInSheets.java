package org.hito.project.register;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.organisation.correction.OrganisationUses;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the projects whose descriptions, as submitted to a council, name an organisation. Such an organisation cannot be
 * annulled.
 */
@Component
class OrganisationsInSheets implements OrganisationUses {

    private final JdbcClient jdbc;

    OrganisationsInSheets(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<Dependent> of(UUID organisation, String[] terms, UUID[] initiatives) {
        return jdbc.sql("""
                        SELECT p.id, p.name FROM project p WHERE p.initiative = ANY (:initiatives)
                          AND EXISTS (SELECT 1 FROM project_sheet s WHERE s.project = p.id AND %s) ORDER BY p.name, p.id
                        """.formatted(IN_CONTENT))
                .param("initiatives", initiatives)
                .param("terms", terms)
                .query((row, n) -> new Dependent(
                        "project",
                        row.getObject("id", UUID.class),
                        row.getString("name"),
                        "/projects/" + row.getString("id")))
                .list();
    }
}
