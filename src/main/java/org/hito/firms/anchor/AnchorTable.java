package org.hito.firms.anchor;

import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to anchor firms. Stored versions are never changed. */
@Component
class AnchorTable {

    private static final Rows<AnchorFirm> ROW = Rows.of(AnchorFirm.class);

    private static final String SELECT = """
            SELECT a.*, o.id AS firm_id, o.name AS firm_name,
              (SELECT coalesce(json_agg(json_build_object('firm', json_build_object('id', f.id, 'name', f.name), 'kind', p.kind,
                'what', p.what, 'yearly', p.yearly) ORDER BY p.position), '[]')
               FROM business_pull p JOIN organisation_view f ON f.id = p.organisation
               WHERE p.anchor = a.id AND p.version = a.version) AS pulls
            FROM business_anchor a JOIN organisation_view o ON o.id = a.organisation
            """;

    private static final String LAST =
            " AND a.version = (SELECT max(version) FROM business_anchor WHERE id = a.id) ORDER BY o.name, a.id";

    private final JdbcClient jdbc;

    AnchorTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns the current versions, sorted by name. */
    List<AnchorFirm> of(UUID initiative) {
        return jdbc.sql(SELECT + " WHERE a.initiative = ?" + LAST)
                .param(initiative)
                .query(ROW)
                .list();
    }

    /** Returns the current versions, in any initiative, in which the firm is the anchor or a linked firm. */
    List<AnchorFirm> withFirm(UUID organisation) {
        return jdbc.sql(SELECT + """
                         WHERE (a.organisation = :firm OR EXISTS (SELECT 1 FROM business_pull
                           WHERE anchor = a.id AND version = a.version AND organisation = :firm))
                        """ + LAST)
                .param("firm", organisation)
                .query(ROW)
                .list();
    }

    /** Returns all versions, newest first; empty for an unknown id. */
    List<AnchorFirm> versions(UUID id) {
        return jdbc.sql(SELECT + " WHERE a.id = ? ORDER BY a.version DESC")
                .param(id)
                .query(ROW)
                .list();
    }

    /** If two users change the same version, the second gets a conflict error. */
    void add(AnchorFirm it) {
        try {
            jdbc.sql("""
                            INSERT INTO business_anchor (id, version, initiative, organisation, person, at)
                            VALUES (?, ?, ?, ?, ?, ?)
                            """)
                    .param(it.id())
                    .param(it.version())
                    .param(it.initiative())
                    .param(it.firm().id())
                    .param(it.person())
                    .param(Timestamp.from(it.at()))
                    .update();
        } catch (DuplicateKeyException sameVersion) {
            throw StateConflict.harmless("problem.anchor-changed");
        }
        for (int i = 0; i < it.pulls().size(); i++) {
            AnchorFirm.LinkedFirm linkedFirm = it.pulls().get(i);
            jdbc.sql("""
                            INSERT INTO business_pull (anchor, version, position, organisation, kind, what, yearly)
                            VALUES (?, ?, ?, ?, ?, ?, ?)
                            """)
                    .param(it.id())
                    .param(it.version())
                    .param(i)
                    .param(linkedFirm.firm().id())
                    .param(linkedFirm.kind().name())
                    .param(linkedFirm.what())
                    .param(linkedFirm.yearly())
                    .update();
        }
    }
}
