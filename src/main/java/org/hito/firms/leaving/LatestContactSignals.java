package org.hito.firms.leaving;

import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Supplies the date of each firm's latest service, visit or call, as input for estimating which firms may leave the
 * initiative.
 */
@Component
class LatestContactSignals implements EngagementSignalSource {

    private final JdbcClient jdbc;

    LatestContactSignals(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<EngagementSignal> of(UUID initiative) {
        return jdbc.sql("""
                        SELECT organisation AS firm, 'GOT' AS kind, max(day) AS day FROM (
                          SELECT d.organisation, d.day FROM service_delivery d JOIN cluster_service s ON s.id = d.service WHERE s.initiative = :id
                          UNION ALL
                          SELECT organisation, day FROM business_interaction WHERE initiative = :id) attention
                        GROUP BY organisation
                        """)
                .param("id", initiative)
                .query(Rows.of(EngagementSignal.class))
                .list();
    }
}
