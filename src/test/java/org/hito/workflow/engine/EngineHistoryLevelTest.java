package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Checks which engine history is stored after the demo has simulated several years. */
@DemoTest
class EngineHistoryLevelTest {

    @Autowired
    JdbcClient jdbc;

    @Test
    void engineStoresActivityHistoryButNoTaskHistoryOrIdentityLinks() {
        assertThat(rows("act_hi_actinst")).isPositive();
        assertThat(rows("act_hi_procinst")).isPositive();
        assertThat(rows("act_hi_taskinst")).isZero();
        assertThat(rows("act_ru_identitylink")).isZero();
        assertThat(rows("inbox_audience")).isPositive();
    }

    private int rows(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Integer.class).single();
    }
}
