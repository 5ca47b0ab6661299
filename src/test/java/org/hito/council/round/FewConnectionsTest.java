package org.hito.council.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.session.SessionClient;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Checks that reading a round or a session needs only one database connection. Readers that held one while waiting for
 * another would deadlock the pool.
 */
@HitoTest
class FewConnectionsTest {

    private static final long PATIENCE = 3000;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    DataSource dataSource;

    private final List<Connection> taken = new ArrayList<>();

    @AfterEach
    void giveBack() throws SQLException {
        for (Connection connection : taken) {
            connection.close();
        }
    }

    @Test
    void aRoundAndASessionAreReadWithASingleConnection() throws SQLException {
        SubmittedMilestone council = fixture.council(5);
        UUID secretary = fixture.secretary(council);
        String round = "/api/rounds/" + fixture.last(council).id();
        String session = client.convened(secretary, council.body());
        String token = client.token(council.chair());
        HikariDataSource pool = dataSource.unwrap(HikariDataSource.class);
        long patience = pool.getConnectionTimeout();
        pool.setConnectionTimeout(PATIENCE);
        try {
            for (int i = 1; i < pool.getMaximumPoolSize(); i++) {
                taken.add(pool.getConnection());
            }
            for (String path : List.of(
                    round,
                    session,
                    "/api/rounds?body=" + council.body(),
                    "/api/sessions?body=" + council.body(),
                    "/api/bodies/" + council.body(),
                    "/api/decisions?body=" + council.body(),
                    "/api/minutes?body=" + council.body(),
                    "/api/conditions?body=" + council.body())) {
                client.read(token, get(path));
            }
            assertThat(JsonPath.<Integer>read(client.read(token, get(session)), "$.agenda[0].number"))
                    .isEqualTo(1);
        } finally {
            pool.setConnectionTimeout(patience);
        }
    }
}
