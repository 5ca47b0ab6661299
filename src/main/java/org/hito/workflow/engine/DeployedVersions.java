package org.hito.workflow.engine;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Which versions of models, forms and decision tables differ. The engine counts a new one for each with every deployment, whatever
 * has changed.
 */
@Component
public class DeployedVersions {

    private static final String ALL =
            """
            SELECT kind, key_, name_, version_, deployment_id_, since, first FROM (
              SELECT d.kind, d.key_, d.name_, d.version_, d.deployment_id_, p.deploy_time_ AS since, lag(d.version_) OVER each IS NULL AS first,
                md5(b.bytes_) IS DISTINCT FROM lag(md5(b.bytes_)) OVER each AS changed
              FROM (SELECT 'MODEL' AS kind, key_, name_, version_, deployment_id_, resource_name_ FROM act_re_procdef
                UNION ALL SELECT 'FORM', key_, NULL, version_, deployment_id_, resource_name_ FROM act_re_camformdef
                UNION ALL SELECT 'TABLE', key_, name_, version_, deployment_id_, resource_name_ FROM act_re_decision_def) d
              JOIN act_re_deployment p ON p.id_ = d.deployment_id_
              JOIN act_ge_bytearray b ON b.deployment_id_ = d.deployment_id_ AND b.name_ = d.resource_name_
              WHERE CAST(:key AS text) IS NULL OR d.key_ = :key
              WINDOW each AS (PARTITION BY d.kind, d.key_ ORDER BY d.version_)) versions
            WHERE changed ORDER BY kind, key_, version_
            """;

    public enum Kind {
        FORM,
        MODEL,
        TABLE
    }

    /**
     * A version that differs from the one before.
     *
     * @param name that it was drawn with, or null for a form
     * @param since when it was deployed
     * @param first whether there was none before
     */
    public record Version(
            Kind kind,
            String key,
            @Nullable String name,
            int version,
            String deployment,
            Instant since,
            boolean first) {}

    private final JdbcClient jdbc;

    DeployedVersions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Oldest first. @param key of one thing, or null for all */
    public List<Version> of(@Nullable String key) {
        return jdbc.sql(ALL)
                .param("key", key)
                .query((row, n) -> new Version(
                        Kind.valueOf(row.getString("kind")),
                        row.getString("key_"),
                        row.getString("name_"),
                        row.getInt("version_"),
                        row.getString("deployment_id_"),
                        row.getTimestamp("since").toInstant(),
                        row.getBoolean("first")))
                .list();
    }
}
