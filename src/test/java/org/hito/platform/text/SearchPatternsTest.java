package org.hito.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

@HitoTest
class SearchPatternsTest {

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    PlatformTransactionManager transactions;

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
    void searchIgnoresCaseAndAccents(String text, String typed, boolean has) {
        assertThat(jdbc.queryForObject(
                        "SELECT " + SearchPatterns.plainSql("?") + " LIKE ALL (?)",
                        Boolean.class,
                        text,
                        SearchPatterns.patterns(typed)))
                .isEqualTo(has);
    }

    @ParameterizedTest
    @CsvSource({"energía, 0", "'', 1"})
    @Transactional
    void queriesWithSearchTermsAreNotKeptAsPreparedStatements(String typed, int kept) {
        String sql = "SELECT 'energia, " + UUID.randomUUID() + "' LIKE ALL (";
        for (int i = 0; i < 12; i++) {
            assertThat(JdbcClient.create(jdbc)
                            .sql(sql + ":words)")
                            .param("words", SearchPatterns.all(typed))
                            .query(Boolean.class)
                            .single())
                    .isTrue();
        }

        assertThat(jdbc.queryForObject(
                        "SELECT count(*) FROM pg_prepared_statements WHERE starts_with(statement, ?)",
                        Integer.class,
                        sql))
                .isEqualTo(kept);
    }

    /** An expression index is used only if the query spells the expression identically, and a mismatch causes no error. */
    @ParameterizedTest
    @CsvSource({"project, name, project_words", "council_condition, text, council_condition_words"})
    void searchExpressionUsesTheTextIndexes(String table, String column, String index) {
        List<String> plan = new TransactionTemplate(transactions).execute(status -> {
            jdbc.execute("SET LOCAL enable_seqscan = off");
            return jdbc.queryForList(
                    "EXPLAIN SELECT * FROM " + table + " WHERE " + SearchPatterns.plainSql(column)
                            + " LIKE '%energia%'",
                    String.class);
        });

        assertThat(plan).anyMatch(it -> it.contains(index));
    }
}
