package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Tests the read-only SQL views through which modules read each other's tables. */
class PublishedViewsTest {

    private final TestPostgres.Database database = TestPostgres.fresh();

    @Test
    void applicationRoleHasReadOnlyAccessToViews() throws SQLException {
        try (Connection application = database.asApplication()) {
            List<Boolean> readOnly = jdbc(application).queryForList("""
                            SELECT has_table_privilege(oid, 'SELECT') AND NOT has_table_privilege(oid, 'INSERT, UPDATE, DELETE')
                            FROM pg_class WHERE relkind = 'v' AND relname LIKE '%\\_view'
                            """, Boolean.class);

            assertThat(readOnly).containsOnly(true);
        }
    }

    @Test
    void aViewShowsAPastDateEvenAfterItsTableGainedAColumn() throws SQLException {
        try (Connection owner = database.asOwner();
                Connection application = database.asApplication()) {
            jdbc(owner).execute("""
                            CREATE TABLE sample (id int PRIMARY KEY, name text);
                            SELECT keep_past('sample');
                            SELECT publish_view('sample', 'id, name');
                            SET hito.now = '2026-01-01';
                            INSERT INTO sample (id, name) VALUES (1, 'old');
                            SET hito.now = '2026-03-01';
                            UPDATE sample SET name = 'new';
                            ALTER TABLE sample ADD COLUMN note text;
                            SELECT keep_past('sample');
                            """);
            JdbcTemplate reader = jdbc(application);

            assertThat(reader.queryForList("SELECT name FROM sample_view", String.class))
                    .containsExactly("new");
            reader.execute("SET hito.at = '2026-02-01'; SET search_path = hito_past, public");
            assertThat(reader.queryForList("SELECT name FROM sample_view", String.class))
                    .containsExactly("old");
        }
    }

    @Test
    void aViewHasTheSamePlanAsItsTable() throws SQLException {
        try (Connection application = database.asApplication()) {
            String query = "EXPLAIN SELECT name FROM %s WHERE id = '00000000-0000-0000-0000-000000000000'";
            JdbcTemplate jdbc = jdbc(application);

            assertThat(jdbc.queryForList(query.formatted("organisation_view"), String.class))
                    .isEqualTo(jdbc.queryForList(query.formatted("organisation"), String.class));
        }
    }

    private static JdbcTemplate jdbc(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }
}
