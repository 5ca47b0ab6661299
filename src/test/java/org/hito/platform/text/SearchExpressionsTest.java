package org.hito.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Runs the expressions in PostgreSQL, whose syntax they use. */
@HitoTest
class SearchExpressionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    logistica año  | LOGÍSTICA del Año   | true
                    LOGÍSTICA      | logistica           | true
                    logistica      | Logi\u0301stica | true
                    feria taller   | Taller de moda      | false
                    fe-12          | Factura FE-123      | true
                    a.c            | abc                 | false
                    (50%) [x]* \\d | Pago (50%) [x]* \\d | true
                    ***=           | cualquier texto     | false
                    Москва 서울 😀 | МОСКВА 서울 😀      | true
                    """)
    void allWordsMatchLiterallyWhateverTheirCaseAndAccents(
            String typed, String text, boolean found, @Autowired JdbcClient jdbc) {
        assertThat(jdbc.sql("SELECT :text ~ ALL (:words)")
                        .param("text", text)
                        .param("words", SearchExpressions.of(typed))
                        .query(Boolean.class)
                        .single())
                .isEqualTo(found);
    }

    @Test
    void theLastOfManyWordsCounts() {
        assertThat(SearchExpressions.of(String.join(" ", "abcdefghijklmnopqrstuvwxyz0123456789".split(""))))
                .hasSize(36);
    }
}
