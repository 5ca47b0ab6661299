package org.hito.results.design;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the versions of each initiative's evaluation design. A version is never changed, and anyone who may see the
 * initiative may read it.
 */
@Component
public class EvaluationDesigns {

    private static final Rows<EvaluationDesign> ROW = Rows.of(EvaluationDesign.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;

    EvaluationDesigns(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Returns all versions, newest first. */
    public List<EvaluationDesign> versions(UUID initiative) {
        return jdbc.sql("SELECT * FROM results_design WHERE initiative = ? ORDER BY version DESC")
                .param(initiative)
                .query(ROW)
                .list();
    }

    public Optional<EvaluationDesign> last(UUID initiative) {
        return versions(initiative).stream().findFirst();
    }

    /** Returns the version in force at that time, or the first version if none existed yet. */
    public Optional<EvaluationDesign> at(UUID initiative, Instant when) {
        List<EvaluationDesign> versions = versions(initiative);
        return versions.stream()
                .filter(it -> !it.at().isAfter(when))
                .findFirst()
                .or(() -> versions.stream().reduce((later, earlier) -> earlier));
    }

    /** If two users change the same version, the second gets a conflict error. */
    void add(EvaluationDesign it) {
        try {
            jdbc.sql("""
                            INSERT INTO results_design (initiative, version, own, cluster, person, at)
                            VALUES (:initiative, :version, :own::jsonb, :cluster::jsonb, :person, :at)
                            """)
                    .param("initiative", it.initiative())
                    .param("version", it.version())
                    .param("own", json.writeValueAsString(it.own()))
                    .param("cluster", json.writeValueAsString(it.cluster()))
                    .param("person", it.person())
                    .param("at", Timestamp.from(it.at()))
                    .update();
        } catch (DuplicateKeyException sameVersion) {
            throw StateConflict.harmless("problem.evaluation-design-changed");
        }
    }
}
