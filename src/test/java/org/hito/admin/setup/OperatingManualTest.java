package org.hito.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;

/** Checks that the installation guide and the files that it installs work as written and agree with each other. */
class OperatingManualTest {

    private static final String MANUAL = "src/docs/operating/installation.md";
    private static final String UNIT = "src/packaging/hito.service";

    /** Managed PostgreSQL services give their customers such a role. */
    @Test
    void theSqlRunsAsARoleWithoutSuperuserRights() throws Exception {
        // roles belong to the whole server, which outlives this test
        String name = "manual_" + UUID.randomUUID().toString().substring(0, 8);
        String sql = found(MANUAL, "(?s)```sql\n(.*?)```").get(0).replace("hito", name);
        String url = TestPostgres.empty().url();
        try (Connection superuser = TestPostgres.asSuperuser(url)) {
            run(superuser, "CREATE ROLE " + name + "_admin LOGIN CREATEROLE CREATEDB PASSWORD 'admin'");
            try (Connection admin = DriverManager.getConnection(url, name + "_admin", "admin")) {
                run(admin, sql);
            }
            String created = url.substring(0, url.lastIndexOf('/') + 1) + name;
            try (Connection owner = DriverManager.getConnection(created, name + "_owner", "OWNER_PASSWORD");
                    Connection application = DriverManager.getConnection(created, name + "_app", "APP_PASSWORD")) {
                run(owner, "CREATE EXTENSION pg_trgm; CREATE TABLE entry (id int)");
                try (Statement statement = application.createStatement();
                        ResultSet allowed = statement.executeQuery("SELECT has_table_privilege('entry', 'DELETE')")) {
                    assertThat(allowed.next()).isTrue();
                    assertThat(allowed.getBoolean(1)).isFalse();
                }
            }
            run(
                    superuser,
                    "DROP DATABASE %1$s WITH (FORCE); DROP ROLE %1$s_owner, %1$s_app, %1$s_admin".formatted(name));
        }
    }

    @Test
    void theServiceMayWriteToTheFoldersThatTheManualConfigures() throws IOException {
        assertThat(found(MANUAL, "(?m)^ +(?:folder|copies): (/\\S+)"))
                .hasSize(2)
                .isSubsetOf(found(UNIT, "(?<=[= ])-(/\\S+)"));
    }

    @Test
    void theServiceSignalsOnlyHitoAndLinksToAManualThatExists() throws IOException {
        assertThat(found(UNIT, "(?m)^KillMode=(.*)")).containsExactly("mixed");
        assertThat(found(UNIT, "(?m)^Documentation=file:/opt/hito/(.*)")).containsExactly(MANUAL);
    }

    @Test
    void commandsUseTheSettingsOfTheService() throws IOException {
        String script = "src/packaging/hito.sh";

        assertThat(found(script, "HITO_DATA_DIR=(\\S+)")).hasSize(1).isEqualTo(found(UNIT, "--hito.data-dir=(\\S+)"));
        assertThat(found(script, "ADDITIONAL_LOCATION=(\\S+)"))
                .hasSize(1)
                .isEqualTo(found(UNIT, "additional-location=(\\S+)"));
    }

    @Test
    void theProxyWaitsForExportsAndLeavesOversizedUploadsToHito() throws IOException {
        String nginx = "src/packaging/nginx.conf";
        int hitoLimit = number("src/main/resources/application.yaml", "max-request-size: (\\d+)MB");

        assertThat(number(nginx, "proxy_read_timeout (\\d+)m;")).isGreaterThanOrEqualTo(10);
        assertThat(number(nginx, "client_max_body_size (\\d+)m;")).isGreaterThan(hitoLimit);
    }

    private static int number(String file, String pattern) throws IOException {
        return Integer.parseInt(found(file, pattern).get(0));
    }

    private static List<String> found(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Path.of(file)))
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    /** One statement at a time, as psql sends them: CREATE DATABASE cannot run inside a transaction. */
    private static void run(Connection connection, String script) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : script.strip().split(";")) {
                statement.execute(sql);
            }
        }
    }
}
