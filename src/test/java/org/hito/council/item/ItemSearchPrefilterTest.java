package org.hito.council.item;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.hito.council.item.ItemSearchPrefilter.Candidates;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Tests searching matters by text. Of 2,000 plans, half are about energy and half about tourism. The first ten are called
 * fairs, the first three have documents about water, and the first has a condition.
 */
class ItemSearchPrefilterTest {

    private static Connection database;
    private static JdbcClient jdbc;
    private static ItemSearchPrefilter items;

    @BeforeAll
    static void fill() throws SQLException {
        database = TestPostgres.asSuperuser("/postgres");
        jdbc = JdbcClient.create(new SingleConnectionDataSource(database, true));
        jdbc.sql("""
                        CREATE TEMPORARY TABLE initiative_view AS SELECT * FROM (VALUES (0, 'energia'), (1, 'turismo')) it (id, search_text);
                        CREATE TEMPORARY TABLE council_item AS SELECT md5(n::text)::uuid AS id, n % 2 AS initiative,
                          CASE WHEN n <= 10 THEN 'plan de feria' ELSE 'plan' END AS search_title,
                          CASE WHEN n <= 3 THEN 'agua' ELSE '' END AS search_text FROM generate_series(1, 2000) n;
                        CREATE TEMPORARY TABLE council_condition AS SELECT md5('1')::uuid AS item, 'Medir la Energía' AS text
                        """).update();
        items = new ItemSearchPrefilter(jdbc);
    }

    @AfterAll
    static void leave() throws SQLException {
        database.close();
    }

    /** An empty count means many matches. */
    @ParameterizedTest
    @CsvSource({
        "plan, , ",
        "energía plan, , ",
        "xilófono, 0, 0",
        "FERIA, 10, 10",
        "de, 10, 10",
        "agua, 0, 3",
        "medir, 0, 1",
        "feria turismo, 5, 5",
        "energia turismo, 0, 1",
        "agua turismo, 0, 2",
        "medir agua feria turismo, 0, 1"
    })
    void candidatesAreListedOnlyWhenFewMattersMatchAllTerms(String typed, Integer called, Integer saying) {
        assertThat(counted(items.byTitle(typed))).isEqualTo(called);
        assertThat(counted(items.byFullText(typed))).isEqualTo(saying);
    }

    /** The first plan is about tourism, and mentions energy only in its condition. */
    @ParameterizedTest
    @CsvSource({"plan, 2000, 2000", "energía plan, 1000, 1001", "an, 2000, 2000", "'', 2000, 2000"})
    void manyCandidatesAreFilteredByTheLongestTerm(String typed, int called, int saying) {
        assertThat(fitting(items.byTitle(typed))).isEqualTo(called);
        assertThat(fitting(items.byFullText(typed))).isEqualTo(saying);
    }

    private static Integer counted(Candidates found) {
        return found.few().map(List::size).orElse(null);
    }

    private static int fitting(Candidates found) {
        return found.bind(jdbc.sql("SELECT count(*) FROM council_item i WHERE " + found.mayFit()))
                .query(Integer.class)
                .single();
    }
}
