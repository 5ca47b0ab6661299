package org.hito.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the installation guide and the files that it installs work as written and agree with each other. */
class OperatingManualTest {

    private static final String MANUAL = "src/docs/operating/installation.md";
    private static final String UNIT = "src/packaging/hito.service";

    /**
     * Managed PostgreSQL services give their customers such a role. On Azure, a group of administrators owns the schema
     * {@code public} of every new database.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSqlRunsWithoutSuperuserRightsAndLetsHitoCreateItsTables(boolean groupOwnsSchema) throws Exception {
        // roles belong to the whole server, which outlives this test
        String name = "manual_" + UUID.randomUUID().toString().substring(0, 8);
        List<String> scripts = found(MANUAL, "(?s)```sql\n(.*?)```").stream()
                .map(it -> it.replace("hito", name))
                .toList();
        assertThat(scripts).hasSize(2);
        String url = TestPostgres.empty().url();
        var database = new TestPostgres.Database(
                url.substring(0, url.lastIndexOf('/') + 1) + name,
                name + "_owner",
                "OWNER_PASSWORD",
                name + "_app",
                "APP_PASSWORD");
        runAsSuperuser(
                url,
                "CREATE ROLE %1$s_admin LOGIN CREATEROLE CREATEDB PASSWORD 'admin'; CREATE ROLE %1$s_group ROLE %1$s_admin"
                        .formatted(name));
        try {
            try (Connection admin = DriverManager.getConnection(url, name + "_admin", "admin")) {
                run(admin, scripts.get(0));
            }
            if (groupOwnsSchema) {
                runAsSuperuser(
                        database.url(),
                        "ALTER SCHEMA public OWNER TO " + name + "_group; REVOKE ALL ON SCHEMA public FROM PUBLIC");
                try (Connection owner = database.asOwner()) {
                    assertThatThrownBy(() -> run(owner, "CREATE TABLE public.entry (id int)"))
                            .hasMessageContaining("permission denied for schema public");
                }
            }
            try (Connection admin = DriverManager.getConnection(database.url(), name + "_admin", "admin")) {
                run(admin, scripts.get(1));
            }

            TestPostgres.migrate(database);

            try (Connection application = database.asApplication()) {
                run(application, "SELECT similarity(username, 'ana') FROM person; DELETE FROM notification_mail");
                for (String forbidden : List.of("DELETE FROM audit_entry", "CREATE TABLE entry (id int)")) {
                    assertThatThrownBy(() -> run(application, forbidden)).hasMessageContaining("permission denied");
                }
            }
        } finally {
            runAsSuperuser(url, "DROP DATABASE IF EXISTS " + name + " WITH (FORCE)");
            runAsSuperuser(url, "DROP ROLE IF EXISTS %1$s_owner, %1$s_app, %1$s_admin, %1$s_group".formatted(name));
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

    private static void runAsSuperuser(String url, String script) throws SQLException {
        try (Connection superuser = TestPostgres.asSuperuser(url)) {
            run(superuser, script);
        }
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
