package org.hito.workflow.engine;

import java.util.List;
import org.hito.platform.Figure;
import org.hito.platform.Figures;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Steps that the process takes by itself. Moments of the engine are in UTC, without a zone. */
@Component
class JobFigures implements Figures {

    private final JdbcClient jdbc;

    JobFigures(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<Figure> now() {
        return jdbc.sql(
                        """
                        SELECT count(*) FILTER (WHERE retries_ > 0 AND (duedate_ IS NULL OR duedate_ <= now() AT TIME ZONE 'UTC')) AS due,
                          count(*) FILTER (WHERE retries_ = 0) AS stuck FROM act_ru_job
                        """)
                .query((row, n) -> List.of(
                        new Figure(
                                "hito_jobs_due",
                                "Steps of the process that could be taken now; they go within seconds.",
                                row.getLong("due")),
                        new Figure(
                                "hito_jobs_stuck",
                                "Steps that were given up and wait for an administrator.",
                                row.getLong("stuck"))))
                .single();
    }
}
