package org.hito.organisation.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the migration to shared upload tables keeps an unconfirmed import of organisations and a saved column
 * mapping. It runs on temporary tables, which the test's transaction rolls back.
 */
@HitoTest
@Transactional
class UploadMigrationTest {

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void migrationKeepsTheFileColumnsAndKindOfAnUpload() throws IOException {
        jdbc.execute("SET LOCAL search_path = pg_temp; CREATE TABLE person (id uuid PRIMARY KEY)");
        migrate(
                "V73__actor_imports",
                "V260__actor_import_left_out",
                "V300__actor_import_columns",
                "V1300__spreadsheet_uploads");
        jdbc.execute("""
                INSERT INTO person VALUES (gen_random_uuid());
                INSERT INTO actor_import_file (id, person, file_name, content, at) SELECT id, id, 'a.csv', 'x', now() FROM person;
                INSERT INTO actor_import (id, person, file, file_name, sha256, at, status, unused, kind, columns)
                SELECT id, id, id, 'a.csv', '', now(), 'PREVIEWED', '{}', 'FIRM', '[{"column":null},{"column":"NAME"}]' FROM person;
                INSERT INTO actor_import_shape SELECT id, 'hash', ARRAY['NAME', '', 'KIND'], NULL, now() FROM person
                """);

        migrate("V1320__actor_import_common_uploads");

        assertThat(answers("spreadsheet_upload")).isEqualTo(Map.of("columns", ",NAME", "kind", "FIRM"));
        assertThat(answers("spreadsheet_layout")).isEqualTo(Map.of("columns", "NAME,,KIND"));
        assertThat(jdbc.queryForList(
                        "SELECT name FROM spreadsheet_upload_file JOIN actor_import ON file = upload", String.class))
                .containsExactly("a.csv");
    }

    private Map<String, String> answers(String table) {
        return JsonMapper.shared()
                .readValue(jdbc.queryForObject("SELECT answers FROM " + table, String.class), Answers.class)
                .values();
    }

    private void migrate(String... names) throws IOException {
        for (String name : names) {
            jdbc.execute(
                    new ClassPathResource("db/migration/" + name + ".sql").getContentAsString(StandardCharsets.UTF_8));
        }
    }
}
