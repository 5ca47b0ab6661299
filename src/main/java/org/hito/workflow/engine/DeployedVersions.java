package org.hito.workflow.engine;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lists the versions in which models, forms and decision tables really changed. The engine adds a version of each with every
 * deployment, changed or not.
 */
@Component
public class DeployedVersions {

    private static final String ALL = """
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
     * A version that differs from the previous one.
     *
     * @param name its name in the model, or null for a form
     * @param since when it was deployed
     * @param first whether it is the first version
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

    /**
     * Returns the versions, oldest first.
     *
     * @param key the key of one model, form or table, or null for all
     */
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
