package org.hito.initiative;

import org.hito.identity.community.SetupStep;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The setup step in which a director registers the first initiative, so that a council has something to meet about. */
@Component
@Order(30)
class FirstInitiativeStep implements SetupStep {

    private final JdbcClient jdbc;

    FirstInitiativeStep(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public String name() {
        return "INITIATIVE";
    }

    @Override
    public String path() {
        return "/initiatives";
    }

    @Override
    public boolean byOthers() {
        return true;
    }

    @Override
    public boolean done() {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM initiative)")
                .query(Boolean.class)
                .single();
    }
}
