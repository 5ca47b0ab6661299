package org.hito.council.agenda;

import org.hito.identity.community.SetupStep;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The onboarding step in which a council holds its first session. */
@Component
@Order(40)
class FirstSession implements SetupStep {

    private final JdbcClient jdbc;

    FirstSession(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public String name() {
        return "SESSION";
    }

    @Override
    public String path() {
        return "/bodies";
    }

    @Override
    public boolean done() {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_session WHERE status = 'CLOSED')")
                .query(Boolean.class)
                .single();
    }

    @Override
    public boolean byOthers() {
        return true;
    }

    @Override
    public boolean endsTheBeginning() {
        return true;
    }
}
