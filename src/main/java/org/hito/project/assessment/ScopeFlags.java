package org.hito.project.assessment;

import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores a project's scope flags (warnings that it exceeds the initiative's remit) from its latest screening, and the
 * director's answers to them.
 */
@Component
public class ScopeFlags {

    private final JdbcClient jdbc;

    ScopeFlags(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public List<ScopeFlag> of(UUID project) {
        return jdbc.sql("SELECT rule, reason, answer FROM project_flag WHERE project = ? ORDER BY position")
                .param(project)
                .query(ScopeFlag.class)
                .list();
    }

    void replace(UUID project, List<ScopeFlag> flags) {
        jdbc.sql("DELETE FROM project_flag WHERE project = ?").param(project).update();
        for (int position = 0; position < flags.size(); position++) {
            ScopeFlag flag = flags.get(position);
            jdbc.sql("INSERT INTO project_flag (project, position, rule, reason) VALUES (?, ?, ?, ?)")
                    .params(project, position, flag.rule(), flag.reason())
                    .update();
        }
    }

    void answer(UUID project, int position, String answer) {
        jdbc.sql("UPDATE project_flag SET answer = ? WHERE project = ? AND position = ?")
                .params(answer, project, position)
                .update();
    }
}
