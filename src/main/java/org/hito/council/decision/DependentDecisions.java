package org.hito.council.decision;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.initiative.closure.InitiativeDependents;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the council decisions on an initiative, which prevent the initiative from being annulled. */
@Component
@Order(1)
class DependentDecisions implements InitiativeDependents {

    private final JdbcClient jdbc;

    DependentDecisions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<Dependent> of(UUID initiative) {
        return jdbc.sql("""
                        SELECT 'decision' AS type, r.id, i.title, '/rounds/' || r.id AS path
                        FROM council_item i JOIN council_round r ON r.item = i.id
                        WHERE i.initiative = ? AND r.status = 'CLOSED' ORDER BY r.closed_at, r.id LIMIT ?
                        """)
                .params(initiative, DependentRecords.MAX_LISTED)
                .query(Dependent.class)
                .list();
    }
}
