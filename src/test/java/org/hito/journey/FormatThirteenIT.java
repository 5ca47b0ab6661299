package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.sql.SQLException;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Tests upgrading from the data that Hito 0.5.0 wrote; see {@code released/116fa0a0/README.md}. */
@AtDepth(Depth.THOROUGH)
class FormatThirteenIT extends ReleasedScenario {

    static final String COMMIT = "116fa0a0";
    static final String WRITTEN = "2027-01-03T12:14:47Z";

    FormatThirteenIT() throws IOException {}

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
        return 43;
    }

    @Override
    int filesOfTheModelRelease() {
        return 10;
    }

    @Test
    void aPledgeThatPhaseThreeDroppedCanStillBeRead() {
        assertThat(texts(contribution("droppedPledge"), "/organisation/name", "/amount", "/status"))
                .isEqualTo(tuple("Gobernación de Altamira", "120000000", "WITHDRAWN"));
    }

    @Test
    void theDirectorGetsAToDoThatNamesTheDroppedPledge(@Autowired JdbcClient jdbc) {
        assertThat(get("director", "/api/initiatives/" + named("placeholderSeats") + "/todos")
                        .path("items"))
                .singleElement()
                .satisfies(it -> assertThat(it.path("details").asString())
                        .contains("los reemplaza: Gobernación de Altamira, 120.000.000 COP"));
        assertThat(jdbc.sql("SELECT details FROM inbox_todo WHERE title LIKE 'Revisar los aportes%'")
                        .query(String.class)
                        .list())
                .as("no other initiative has such pledges")
                .hasSize(1);
    }
}
