package org.hito.workflow.engine;

import java.util.List;
import java.util.UUID;
import org.hito.platform.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the process versions on which initiatives have work in progress. */
@Component
public class ModelUsage {

    public record Usage(String process, String definition, String deployment, List<UUID> initiatives) {}

    private final JdbcClient jdbc;

    ModelUsage(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public List<Usage> usage() {
        return jdbc.sql(
                        """
                        SELECT d.key_ AS process, d.id_ AS definition, d.deployment_id_ AS deployment, array_agg(v.text_) AS initiatives
                        FROM act_ru_variable v JOIN act_ru_execution e ON e.id_ = v.execution_id_ AND e.parent_id_ IS NULL AND v.name_ = 'initiativeId'
                        JOIN act_re_procdef d ON d.id_ = e.proc_def_id_
                        WHERE d.key_ NOT IN ('council-approval', 'council-session', 'advisory-opinion') GROUP BY d.id_
                        """)
                .query(Rows.of(Usage.class))
                .list();
    }
}
