package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a name is erased in any URL or JSON encoding, and that other words remain. */
class ErasureTermsTest {

    private static Connection database;

    @BeforeAll
    static void open() throws SQLException {
        database = TestPostgres.fresh().asOwner();
    }

    @AfterAll
    static void close() throws SQLException {
        database.close();
    }

    private final ErasureTerms words = new ErasureTerms(List.of("Inés Peñuela", "ines.p@example.org"), "[x]");

    private ErasureTerms looked = words;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/search?words=Inés Peñuela&kind=a",
                "/search?words=In%C3%A9s+Pe%C3%B1uela&kind=a",
                "/search?words=in%c3%a9s%20pe%c3%b1uela&kind=a",
                "/search?words=IN%C3%89S%20PE%C3%91UELA&kind=a",
                "/search?words=In%25C3%25A9s%2BPe%25C3%25B1uela&kind=a",
                "/search?words=In\\u00e9s Pe\\u00F1uela&kind=a",
                "/search?words=Ines Penuela&kind=a",
                "/search?words=INES%20PEÑUELA&kind=a",
                "/search?words=ines.p%40example.org&kind=a",
                "/search?words=ines%2Ep@example%2eorg&kind=a"
            })
    void everySpellingAndEncodingIsErased(String text) {
        assertThat(words.without(text)).isEqualTo("/search?words=[x]&kind=a");
    }

    @Test
    void urlEncodedPunctuationSeparatesWords() {
        assertThat(words.without("a%20In%C3%A9s%20Pe%C3%B1uela%20b")).isEqualTo("a%20[x]%20b");
        assertThat(words.without("%C2%BFIn%C3%A9s+Pe%C3%B1uela%3F")).isEqualTo("%C2%BF[x]%3F");
    }

    /** JSON escapes consist of letters and digits, but still separate words. */
    @ParameterizedTest
    @ValueSource(strings = {"\\n", "\\r\\n", "\\t", "\\\"", "\\\\n", "\\u000a", "\\u00BF", "\\u2013", "\\u00a0", "\n"})
    void jsonEscapedCharacterSeparatesWords(String sign) throws SQLException {
        for (String name : List.of("Inés Peñuela", "In\\u00e9s Pe\\u00f1uela", "Inés\\nPeñuela", "Inés\n Peñuela")) {
            String text = "{\"a\":\"Vino" + sign + name + sign + "y habló\"}";
            String rest = "{\"a\":\"Vino" + sign + "[x]" + sign + "y habló\"}";
            assertThat(words.without(text)).isEqualTo(rest);
            assertThat(inDatabase(text)).isEqualTo(rest);
        }
    }

    /** Shorter forms of a name are searched for too, and none of them may leave the rest of the name behind. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Paola Cardona-Ríos",
                "Paola-Cardona-Rios",
                "Paola Cardona\u00a0Ríos",
                "Paola  Cardona   Ríos",
                "Paola Cardona\n    Ríos",
                "Paola Cardona\\nRíos",
                "Paola Cardona. Ríos",
                "paola.cardona.rios",
                "Paola\u202fCardona \u2013 Ríos",
                "Paola%20Cardona%2DR%C3%ADos",
                "Paola+Cardona%C2%A0R%C3%ADos",
                "Paola Cardona\\u00a0R\\u00edos"
            })
    void fullNameIsErasedWhateverSeparatesItsWords(String written) throws SQLException {
        for (String name : List.of("Paola Cardona Ríos", "Paola Cardona-Ríos")) {
            looked = new ErasureTerms(List.of("Paola Cardona", "Cardona Ríos", "Paola Ríos", name), "[x]");
            assertThat(looked.without("Habló " + written + " ayer")).isEqualTo("Habló [x] ayer");
            assertThat(inDatabase("Habló " + written + " ayer")).isEqualTo("Habló [x] ayer");
        }
    }

    /** A pattern that another one covers would only repeat the search. */
    @Test
    void likePatternsCoverOnlyTheShortestNameForms() {
        assertThat(new ErasureTerms(List.of("Inés Ruiz Gil", "Inés Ruiz", "Ruiz Gil", "Inés Gil", "inés ruiz"), "")
                        .likePatterns())
                .containsExactlyInAnyOrder("%in%s%ruiz%", "%ruiz%gil%", "%in%s%gil%");
    }

    /** Applies the pattern in PostgreSQL, because the database itself scans the tables. */
    private String inDatabase(String text) throws SQLException {
        try (PreparedStatement asked = database.prepareStatement("SELECT regexp_replace(?, ?, '[x]', 'gi')")) {
            asked.setString(1, text);
            asked.setString(2, looked.postgresRegex());
            try (ResultSet found = asked.executeQuery()) {
                found.next();
                return found.getString(1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Inés Peñuelas",
                "Inés Peñuela\\u00f1o",
                "\\u00f1Inés Peñuela",
                "%C3%B1In%C3%A9s+Pe%C3%B1uela",
                "In%C3%A9s+Pe%C3%B1uela%C3%B1",
                "Inés, Peñuela",
                "Inés y Peñuela"
            })
    void similarButDifferentTextIsNotErased(String text) throws SQLException {
        assertThat(words.without(text)).isEqualTo(text);
        assertThat(inDatabase(text)).isEqualTo(text);
    }
}
