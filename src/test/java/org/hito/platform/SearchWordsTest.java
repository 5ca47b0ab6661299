package org.hito.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

@HitoTest
class SearchWordsTest {

    @Autowired
    JdbcTemplate jdbc;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ENERGÍA Eléctrica|energia|true",
                "Energi\u0301a|ENERGÍA|true",
                "Diseño de Škoda|skoda diseno|true",
                "Ahorro del 5% (piloto)|5% (piloto)|true",
                "I+D[2026]\\a|i+d[2026]\\a|true",
                "Ørsted|ørsted|true",
                "Energía Eléctrica|turismo|false"
            })
    void a_text_as_it_was_written_is_found_without_case_and_accents(String text, String typed, boolean has) {
        assertThat(jdbc.queryForObject(
                        "SELECT " + SearchWords.plainSql("?") + " LIKE ALL (?)",
                        Boolean.class,
                        text,
                        SearchWords.patterns(typed)))
                .isEqualTo(has);
    }
}
