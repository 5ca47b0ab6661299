package org.hito.project.register;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads the running projects of several initiatives at once. The caller checks who may read them. */
@Component
public class RunningProjects {

    private final JdbcClient jdbc;

    RunningProjects(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Oldest first. */
    public List<RunningProject> of(Collection<UUID> initiatives) {
        return load("initiative", initiatives);
    }

    /** Those of these projects that are running. */
    public List<RunningProject> withIds(Collection<UUID> ids) {
        return load("id", ids);
    }

    private List<RunningProject> load(String column, Collection<UUID> values) {
        return jdbc.sql("""
                        SELECT p.id, p.initiative, p.name, p.status = 'HELD' AS held,
                          (SELECT count(*) > 0 FROM project_stop s WHERE s.project = p.id) AS stopped,
                          (SELECT min(d.due_on) FROM project_deliverable d
                           WHERE d.project = p.id AND d.status = 'IN_PROGRESS' AND p.gate = 'G3') AS deliverable_due
                        FROM project p WHERE p.%s = ANY (?) AND p.status IN ('ACTIVE', 'HELD')
                        ORDER BY p.proposed_at, p.id
                        """.formatted(column))
                .param(values.toArray(UUID[]::new))
                .query(Rows.of(RunningProject.class))
                .list();
    }
}
