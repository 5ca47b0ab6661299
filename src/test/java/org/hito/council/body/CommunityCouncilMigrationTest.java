package org.hito.council.body;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * Checks that the database migration V1602 keeps the community's default council, which used to be the first by name.
 * It runs on temporary tables, which the test's transaction rolls back.
 */
@HitoTest
@Transactional
class CommunityCouncilMigrationTest {

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void anUpgradeKeepsTheCouncilThatWasFirstByName() throws IOException {
        String migration = new ClassPathResource("db/migration/V1602__council_changes.sql")
                .getContentAsString(StandardCharsets.UTF_8);
        jdbc.execute("""
                SET LOCAL search_path = pg_temp;
                CREATE TABLE community_setting (name text, value text, changed_at timestamptz);
                CREATE TABLE council_body AS SELECT gen_random_uuid() AS id, * FROM (VALUES
                  ('Zona norte', 'PROMOTER_COUNCIL', NULL, DATE '2020-01-01'),
                  ('consejo', 'PROMOTER_COUNCIL', NULL, DATE '2021-01-01'),
                  ('A propio', 'PROMOTER_COUNCIL', gen_random_uuid(), DATE '2019-01-01'),
                  ('A comité', 'COMMITTEE', NULL, DATE '2019-01-01')) bodies (name, kind, initiative, created_at)
                """);

        jdbc.execute(migration.substring(migration.indexOf("INSERT INTO community_setting")));

        assertThat(jdbc.queryForList(
                        "SELECT b.name FROM community_setting s JOIN council_body b ON b.id::text = s.value",
                        String.class))
                .containsExactly("consejo");
    }
}
