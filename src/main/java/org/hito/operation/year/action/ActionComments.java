package org.hito.operation.year.action;

import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.hito.workflow.teamwork.CommentSubject;
import org.hito.workflow.teamwork.Commentable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lets an initiative's team comment on the actions of its annual plan. Comments link to the plan's page, because
 * everyone who reads them may open it.
 */
@Component
class ActionComments implements Commentable {

    private final JdbcClient jdbc;

    ActionComments(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public String kind() {
        return "actions";
    }

    @Override
    public Optional<CommentSubject> find(UUID id) {
        return jdbc.sql("""
                        SELECT ? AS kind, a.id, y.initiative, a.name AS title,
                          '/initiatives/' || y.initiative || '/years/' || y.year || '#action-' || a.id AS path
                        FROM operation_action a JOIN operation_year y ON y.id = a.year WHERE a.id = ?
                        """)
                .params(kind(), id)
                .query(Rows.of(CommentSubject.class))
                .optional();
    }
}
