package org.hito.assurance.desk;

import java.util.UUID;
import org.hito.document.FilePlaces;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Leads from a file to what rests on it: from a receipt to its spending, from evidence to its condition. */
@Component
class PagesOfFiles implements FilePlaces {

    /** Each page with a text in which the ids of its files stand. The entry of its upload lists a file that nothing rests on. */
    private static final String PAGES =
            """
            SELECT page FROM (
                SELECT 1, '/projects/' || p.id, s.evidence FROM project p JOIN project_spending s ON s.project = p.id WHERE p.initiative = :id
                UNION ALL SELECT 1, '/contributions/' || id, evidence::text FROM contribution WHERE initiative = :id
                UNION ALL SELECT 1, '/contributions/' || c.id, m.evidence::text FROM contribution c
                    JOIN contribution_movement m ON m.contribution = c.id AND NOT m.undone WHERE c.initiative = :id
                UNION ALL SELECT 1, '/charges/' || d.id, p.evidence::text FROM cluster_service s JOIN service_delivery d ON d.service = s.id
                    JOIN service_payment p ON p.delivery = d.id WHERE s.initiative = :id
                UNION ALL SELECT 1, '/conditions/' || c.id, c.evidence FROM council_item i JOIN council_condition c ON c.item = i.id
                    WHERE i.initiative = :id
                UNION ALL SELECT 1, '/indicators/' || i.id, m.evidence::text FROM results_indicator i
                    JOIN results_measurement m ON m.indicator = i.id WHERE i.initiative = :id
                UNION ALL SELECT 1, '/networks/' || n.id, e.evidence::text FROM business_network n
                    JOIN business_network_event e ON e.network = n.id WHERE n.initiative = :id
                UNION ALL (SELECT DISTINCT ON (id) 1, '/representations/' || id, evidence::text FROM operation_representation
                    WHERE initiative = :id ORDER BY id, version DESC)
                UNION ALL SELECT 1, :home || '/agreement', evidence::text FROM operation_signature WHERE initiative = :id
                UNION ALL SELECT 1, :home || '/arrival', files::text FROM creation_arrival_milestone WHERE initiative = :id
                UNION ALL SELECT 1, :home || '/communications', material::text FROM operation_communication WHERE initiative = :id
                UNION ALL SELECT 2, '/projects/' || p.id || '/documents', e.data FROM project p
                    JOIN inbox_entry e ON e.business_key = p.id::text WHERE p.initiative = :id
                UNION ALL SELECT 2, :home || '/dossier' || coalesce('?phase=' || upper(substring(process from '^phase-(mobilisation|strategy|structuring|implementation)$')), ''), data
                    FROM inbox_entry WHERE initiative = :id AND business_key = CAST(:id AS text)
                UNION ALL SELECT 3, :home || '/history/' || seq, leaf FROM audit_entry WHERE stream = 'initiative:' || :id AND event = 'document.uploaded'
            ) place (nearness, page, files) WHERE strpos(files, :file) > 0 ORDER BY nearness, page LIMIT 1
            """;

    private final JdbcClient jdbc;

    PagesOfFiles(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public String page(UUID initiative, String file) {
        String home = "/initiatives/" + initiative;
        return jdbc.sql(PAGES)
                .param("id", initiative)
                .param("home", home)
                .param("file", file)
                .query(String.class)
                .optional()
                // somebody has put it into the table
                .orElse(home + "/dossier");
    }
}
