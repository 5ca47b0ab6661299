package org.hito.operation.representation;

import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the versions of representations: issues that an initiative raises with a government for its firms. They are
 * append-only.
 */
@Component
class Representations {

    private static final Rows<Representation> ROW = Rows.of(Representation.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;

    Representations(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** The latest version of each, newest first. */
    List<Representation> of(UUID initiative) {
        return jdbc.sql("""
                        SELECT * FROM (SELECT DISTINCT ON (id) *, min(at) OVER (PARTITION BY id) AS began FROM operation_representation
                          WHERE initiative = ? ORDER BY id, version DESC) AS last
                        ORDER BY began DESC, id
                        """).param(initiative).query(ROW).list();
    }

    /** Every version, the last one first. */
    List<Representation> versions(UUID id) {
        List<Representation> versions = jdbc.sql(
                        "SELECT * FROM operation_representation WHERE id = ? ORDER BY version DESC")
                .param(id)
                .query(ROW)
                .list();
        if (versions.isEmpty()) {
            throw new NotFound("problem.representation-not-found");
        }
        return versions;
    }

    /** If two users change the same version, the second gets a conflict error. */
    void add(Representation it) {
        try {
            jdbc.sql("""
                            INSERT INTO operation_representation (id, version, initiative, topic, forum, mandate, general_interest,
                              position, meetings, outcome, result, evidence, person, at)
                            VALUES (:id, :version, :initiative, :topic, :forum, :mandate, :interest, :position, :meetings::jsonb,
                              :outcome, :result, :evidence, :person, :at)
                            """)
                    .param("id", it.id())
                    .param("version", it.version())
                    .param("initiative", it.initiative())
                    .param("topic", it.topic())
                    .param("forum", it.forum())
                    .param("mandate", it.mandate())
                    .param("interest", it.generalInterest())
                    .param("position", it.position())
                    .param("meetings", json.writeValueAsString(it.meetings()))
                    .param("outcome", it.outcome().name())
                    .param("result", it.result())
                    .param("evidence", it.evidence().toArray(String[]::new))
                    .param("person", it.person())
                    .param("at", Timestamp.from(it.at()))
                    .update();
        } catch (DuplicateKeyException sameVersion) {
            throw StateConflict.harmless("problem.representation-changed");
        }
    }
}
