package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.OwnContext;
import org.hito.testing.TcpProxy;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;

/** A connection that is dropped silently ends its request, and harms no later one. */
@HitoTest(properties = "spring.datasource.hikari.data-source-properties.socketTimeout=2")
@OwnContext("Its database is behind a proxy")
@AtDepth(Depth.CI)
class LostConnectionIT {

    private static TcpProxy proxy;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    JdbcTemplate jdbc;

    @DynamicPropertySource
    static void behindProxy(DynamicPropertyRegistry settings) throws IOException {
        String url = TestPostgres.fresh().url();
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        proxy = new TcpProxy(port);
        settings.add(
                "spring.datasource.url",
                () -> url.replace(":" + port, ":" + proxy.port()) + (url.contains("?") ? "&" : "?")
                        + "sslmode=disable");
        settings.add("spring.flyway.url", () -> url);
    }

    @Test
    void aWriteOnADroppedConnectionGets503AndCanBeSentAgain() {
        UUID administrator = community.person("operator", "ADMINISTRATOR");
        Api api = new Api(mvc, as);
        Map<String, Object> person = Map.of(
                "username",
                "lucia",
                "displayName",
                "Lucía Perdida",
                "email",
                "perdida@example.org",
                "roles",
                List.of("AUDITOR"));

        proxy.dropAt("perdida@example.org");
        assertThat(api.call(503, administrator, "POST /api/people", person)
                        .path("type")
                        .asString())
                .isEqualTo("urn:hito:problem:unavailable");

        assertThat(api.get(administrator, "/api/people?limit=200").toString())
                .contains("operator")
                .doesNotContain("lucia");
        api.call(201, administrator, "POST /api/people", person);
    }

    @Test
    void onlyLongStatementsMayOutlastTheTimeout() {
        assertThat(timeout()).isEqualTo(Duration.ofSeconds(2));
        LongStatements.during(() -> assertThat(timeout()).isEqualTo(Duration.ofHours(1)));
        assertThat(timeout()).isEqualTo(Duration.ofSeconds(2));
    }

    private Duration timeout() {
        return Duration.ofMillis(jdbc.execute(Connection::getNetworkTimeout));
    }
}
