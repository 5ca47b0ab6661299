package org.hito.project.assessment;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.initiative.closure.InitiativeDependents;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the projects that prevent an initiative from being annulled as a mistake: those that already have a gate decision. */
@Component
@Order(2)
class DependentProjects implements InitiativeDependents {

    private final JdbcClient jdbc;

    DependentProjects(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<Dependent> of(UUID initiative) {
        return jdbc.sql("""
                        SELECT 'project' AS type, p.id, p.name AS title, '/projects/' || p.id AS path FROM project p
                        WHERE p.initiative = ? AND EXISTS (SELECT 1 FROM project_decision d WHERE d.project = p.id)
                        ORDER BY title, p.id LIMIT ?
                        """)
                .params(initiative, DependentRecords.MAX_LISTED)
                .query(Dependent.class)
                .list();
    }
}
