package org.hito.project.register;

import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.hito.workflow.teamwork.CommentSubject;
import org.hito.workflow.teamwork.Commentable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lets the team comment on projects. */
@Component
class ProjectComments implements Commentable {

    private final JdbcClient jdbc;

    ProjectComments(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public String kind() {
        return "projects";
    }

    @Override
    public Optional<CommentSubject> find(UUID id) {
        return jdbc.sql(
                        "SELECT ? AS kind, id, initiative, name AS title, '/projects/' || id AS path FROM project WHERE id = ?")
                .params(kind(), id)
                .query(Rows.of(CommentSubject.class))
                .optional();
    }
}
