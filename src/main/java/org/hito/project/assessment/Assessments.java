package org.hito.project.assessment;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Stores the gate assessments of projects in order. The table is append-only. */
@Component
public class Assessments {

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final Clock clock;

    Assessments(JdbcClient jdbc, JsonMapper json, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.clock = clock;
    }

    /** @param sha256 the hash of the stored assessment */
    public record StoredAssessment(String sha256, Instant at) {}

    public StoredAssessment store(UUID project, Assessment found) {
        Instant now = clock.instant();
        String content = json.writeValueAsString(found);
        jdbc.sql("""
                        INSERT INTO project_assessment (project, number, gate, finding, at)
                        SELECT :project, count(*) + 1, :gate, :finding, :at FROM project_assessment WHERE project = :project
                        """)
                .param("project", project)
                .param("gate", found.gate().name())
                .param("finding", content)
                .param("at", Timestamp.from(now))
                .update();
        return new StoredAssessment(DigestUtils.sha256Hex(content), now);
    }

    /** @param number its position among the project's assessments */
    public record Numbered(int number, Assessment content) {}

    public Optional<Assessment> last(UUID project) {
        return latest(project).map(Numbered::content);
    }

    Optional<Numbered> latest(UUID project) {
        return jdbc.sql("SELECT number, finding FROM project_assessment WHERE project = ? ORDER BY number DESC LIMIT 1")
                .param(project)
                .query((row, n) -> new Numbered(row.getInt(1), json.readValue(row.getString(2), Assessment.class)))
                .optional();
    }
}
