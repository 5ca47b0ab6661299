package org.hito.firms.abroad;

import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;
import org.hito.platform.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Rows of steps abroad, the newest first. */
@Component
class MarketStepTable {

    private static final Rows<MarketStep> ROW = Rows.of(MarketStep.class);

    private static final String SELECT =
            """
            SELECT s.*, o.id AS firm_id, o.name AS firm_name FROM business_market_step s JOIN organisation_view o ON o.id = s.organisation
            """;

    private static final String NEWEST = " ORDER BY s.reached_on DESC, s.at DESC, s.id";

    private final JdbcClient jdbc;

    MarketStepTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<MarketStep> of(UUID initiative) {
        return jdbc.sql(SELECT + " WHERE s.initiative = ?" + NEWEST)
                .param(initiative)
                .query(ROW)
                .list();
    }

    List<MarketStep> ofFirm(UUID organisation) {
        return jdbc.sql(SELECT + " WHERE s.organisation = ?" + NEWEST)
                .param(organisation)
                .query(ROW)
                .list();
    }

    void add(MarketStep it) {
        MarketStep.Help help = it.help();
        jdbc.sql(
                        """
                        INSERT INTO business_market_step
                          (id, initiative, organisation, market, stage, reached_on, evidence, help_kind, help_id, help_name, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.initiative())
                .param(it.firm().id())
                .param(it.market())
                .param(it.stage().name())
                .param(it.reachedOn())
                .param(it.evidence())
                .param(help == null ? null : help.kind())
                .param(help == null ? null : help.id())
                .param(help == null ? null : help.name())
                .param(it.person())
                .param(Timestamp.from(it.at()))
                .update();
    }
}
