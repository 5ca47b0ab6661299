package org.hito.workflow.tasklist;

import java.util.List;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the current user's saved filters of the task list. They are personal preferences, so the audit log does not
 * record them.
 */
@Component
public class SavedViews implements SubjectLoader<SavedView> {

    private static final String NOT_FOUND = "problem.view-not-found";

    private final JdbcClient jdbc;
    private final CurrentUser currentUser;

    SavedViews(JdbcClient jdbc, CurrentUser currentUser) {
        this.jdbc = jdbc;
        this.currentUser = currentUser;
    }

    public List<SavedView> mine() {
        return jdbc.sql("SELECT id, name, query FROM inbox_saved_filter WHERE person = ? ORDER BY lower(name), id")
                .param(currentUser.person())
                .query(Rows.of(SavedView.class))
                .list();
    }

    void save(SavedView view) {
        jdbc.sql("""
                        INSERT INTO inbox_saved_filter (id, person, name, query) VALUES (?, ?, ?, ?)
                        ON CONFLICT (id) DO UPDATE SET name = excluded.name, query = excluded.query
                        """)
                .params(view.id(), currentUser.person(), view.name(), view.query())
                .update();
    }

    void delete(SavedView view) {
        jdbc.sql("DELETE FROM inbox_saved_filter WHERE id = ?").param(view.id()).update();
    }

    @Override
    public SavedView find(Target target) {
        UUID id = target.id(NOT_FOUND);
        return mine().stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public String page(SavedView view) {
        return view.path();
    }
}
