package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that sorting and searching follow Spanish rules, even in a database created without a locale. */
@AtDepth(Depth.CI)
class SpanishCollationTest {

    private static Connection database;

    @BeforeAll
    static void people() throws SQLException {
        database = TestPostgres.ofLocaleC().asOwner();
        UUID person = UUID.randomUUID();
        for (String name : List.of("Zulia", "Álvaro", "Ñusta", "norma", "Óscar")) {
            person = UUID.randomUUID();
            change(
                    "INSERT INTO person (id, username, display_name, enabled, created_at, version) VALUES ('%s', '%s', '%s', true, now(), 0)"
                            .formatted(person, person, name));
        }
        change("""
                INSERT INTO initiative (id, reference, name, status, director, economic_activity, activity_name, territory, registered_at, version)
                VALUES (gen_random_uuid(), 'I-1', 'ENERGÍA', 'REGISTERED', '%s', '', '', '', now(), 0)
                """.formatted(person));
    }

    @AfterAll
    static void leave() throws SQLException {
        database.close();
    }

    @Test
    void defaultCollationDoesNotLowercaseAccentedLetters() throws SQLException {
        assertThat(words("SELECT lower('ENERGÍA')")).containsExactly("energÍa");
    }

    @Test
    void namesSortInSpanishAlphabeticalOrder() throws SQLException {
        assertThat(words("SELECT display_name FROM person ORDER BY lower(display_name)"))
                .containsExactly("Álvaro", "norma", "Ñusta", "Óscar", "Zulia");
    }

    @Test
    void searchMatchesAccentedCapitalLetters() throws SQLException {
        assertThat(words("SELECT display_name FROM person WHERE display_name ILIKE '%ÁLVARO%'"))
                .containsExactly("Álvaro");
        assertThat(words("SELECT name FROM initiative WHERE search_text LIKE '%energia%'"))
                .containsExactly("ENERGÍA");
    }

    private static void change(String sql) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    private static List<String> words(String sql) throws SQLException {
        List<String> words = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                words.add(rows.getString(1));
            }
        }
        return words;
    }
}
