package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Tests upgrading from the data that Hito 0.3.0 wrote; see {@code released/279c79ee/README.md}. */
@AtDepth(Depth.THOROUGH)
class FormatElevenIT extends ReleasedIntegrations {

    static final String COMMIT = "279c79ee";
    static final String WRITTEN = "2026-12-29T02:12:00Z";

    FormatElevenIT() throws IOException {}

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        ReleasedFolder.of(COMMIT).open(settings, WRITTEN);
    }

    @Override
    String commit() {
        return COMMIT;
    }

    @Override
    int kindsOfOpenTasks() {
        return 37;
    }

    @Override
    int filesOfTheModelRelease() {
        return 2;
    }

    @Test
    void theUpgradeLogsWhatTheReleaseHadNotAudited() {
        assertThat(jdbc.queryForList("SELECT DISTINCT event FROM audit_entry", String.class))
                .contains("community.setting-stored", "operation.action-carried-over", "business.network-carried-over");
    }

    @Test
    void theRegionIsAntioquiaAndTheAdministratorIsNotified() {
        assertThat(get("admin", "/api/community").path("settings"))
                .filteredOn(it -> it.path("name").asString().equals("REGION"))
                .singleElement()
                .satisfies(it -> assertThat(it.path("value").asString().lines())
                        .hasSize(125)
                        .contains("Medellín", "Itagüí"));
        assertThat(get("admin", "/api/notices").toString()).contains("125 municipios de Antioquia");
    }
}
