package org.hito.audit.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** Checks that every kind of search returns the newest entries, however many or old the matches are. */
@HitoTest
@Transactional
class AuditSearchQueryBuilderTest {

    private static final String STREAM = "words-of-a-test";

    @Autowired
    JdbcClient jdbc;

    /** Of 8,000 entries, the oldest alternately contain the word or refer to the record. */
    @ParameterizedTest
    @CsvSource({"0, 1", "2, 1", "40, 1", "5500, 1", "8000, 1", "0, 300", "2, 300", "5500, 300"})
    void searchByIdOrTermReturnsTheNewestMatches(int having, int ids) {
        jdbc.sql("""
                        INSERT INTO audit_word (stream, seq, at, event, words, about)
                        SELECT :stream, n, timestamptz '1990-01-01' + n * interval '1 second', 'a.b',
                          CASE WHEN n <= :having AND n % 2 = 0 THEN 'un xilofono' ELSE 'otro' END,
                          CASE WHEN n <= :having AND n % 2 = 1 THEN ARRAY['a', 'thing'] ELSE ARRAY['a'] END
                        FROM generate_series(1, 8000) n
                        """).param("stream", STREAM).param("having", having).update();
        AuditSearchQueryBuilder finder = new AuditSearchQueryBuilder();
        finder.within("w.stream = " + finder.value(STREAM));
        finder.about(
                Stream.concat(Stream.of("thing"), IntStream.range(1, ids).mapToObj(it -> "other" + it))
                        .toList(),
                List.of("w.words LIKE ANY (" + finder.texts(List.of("%xilofono%")) + ")"));

        assertNewestFrom(having, finder);
    }

    /** The newest matching entries come before, around or after the last entry that is looked up individually. */
    @ParameterizedTest
    @CsvSource({
        "0, false",
        "2, false",
        "7005, false",
        "8000, false",
        "2, true",
        "1005, true",
        "5500, true",
        "8000, true"
    })
    void searchBySubqueryOfIdsReturnsTheNewestMatches(int having, boolean withWord) {
        jdbc.sql("""
                        INSERT INTO audit_word (stream, seq, at, event, words, about)
                        SELECT :stream, n, timestamptz '1990-01-01' + n * interval '1 second', 'a.b', 'un xilofono',
                          ARRAY['a', 'a.b', '', md5('other')::uuid::text, md5((CASE WHEN n <= :having THEN n % 3 ELSE 3 END)::text)::uuid::text]
                        FROM generate_series(1, :all) n
                        """)
                .param("stream", STREAM)
                .param("having", having)
                .param("all", 8000)
                .update();
        AuditSearchQueryBuilder finder = new AuditSearchQueryBuilder();
        finder.within("w.stream = " + finder.value(STREAM));
        finder.aboutOneOf("SELECT md5(n::text)::uuid AS id FROM generate_series(0, 2) n");
        if (withWord) {
            finder.about(List.of(), List.of("w.words LIKE ANY (" + finder.texts(List.of("%xilofono%")) + ")"));
        }

        assertNewestFrom(having, finder);
    }

    /** The oldest entries alternate between two events of one kind. All newer entries are of another kind. */
    @ParameterizedTest
    @CsvSource({"0, false", "3, false", "300, false", "3, true", "300, true"})
    void searchByKindReturnsTheNewestMatchesOfAllItsEvents(int having, boolean withWord) {
        jdbc.sql("""
                        INSERT INTO audit_word (stream, seq, at, event, words, about)
                        SELECT :stream, n, timestamptz '1990-01-01' + n / 4 * interval '1 second', event, 'un xilofono', audit_about(event, NULL, '', '')
                        FROM generate_series(1, 600) n, LATERAL (SELECT CASE WHEN n <= :having THEN 'a.' || n % 2 ELSE 'ab.0' END) it (event)
                        """).param("stream", STREAM).param("having", having).update();

        for (List<String> kinds : List.of(List.of("a"), List.of("a.0", "a.1"), List.of("a", "a.1"))) {
            AuditSearchQueryBuilder finder = new AuditSearchQueryBuilder();
            finder.within("w.stream = " + finder.value(STREAM));
            finder.ofKinds(kinds);
            if (withWord) {
                finder.about(List.of(), List.of("w.words LIKE ANY (" + finder.texts(List.of("%xilofono%")) + ")"));
            }

            assertNewestFrom(having, finder);
        }
    }

    private void assertNewestFrom(int having, AuditSearchQueryBuilder finder) {
        assertThat(finder.newest(jdbc, 10))
                .extracting(AuditSearchQueryBuilder.Found::seq)
                .containsExactlyElementsOf(LongStream.iterate(having, it -> it > 0, it -> it - 1)
                        .limit(10)
                        .boxed()
                        .toList());
    }
}
