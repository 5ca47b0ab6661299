package org.hito.council.body;

import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Stores the past, current and future voting rules of councils and committees. */
@Component
public class RuleVersions {

    private final JdbcClient jdbc;
    private final JsonMapper json;

    RuleVersions(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Newest first. */
    public List<RuleVersion> of(UUID body) {
        return jdbc.sql("SELECT *, holds_from AS \"from\" FROM council_rule WHERE body = ? ORDER BY version DESC")
                .param(body)
                .query(Rows.of(RuleVersion.class))
                .list();
    }

    void add(RuleVersion version) {
        jdbc.sql(
                        "INSERT INTO council_rule (body, version, holds_from, rule, made_by, made_at) VALUES (?, ?, ?, ?, ?, ?)")
                .param(version.body())
                .param(version.version())
                .param(version.from())
                .param(json.writeValueAsString(version.rule()))
                .param(version.madeBy())
                .param(Timestamp.from(version.madeAt()))
                .update();
    }
}
