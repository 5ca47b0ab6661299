package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.Comparison.Row;
import org.hito.audit.search.AuditSearchIndex;
import org.hito.platform.MovableClock;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import tools.jackson.databind.json.JsonMapper;

/** Checks that a page reads only the relevant entries of a long audit stream, with the same result as reading all of them. */
@DemoTest
@AtDepth(Depth.CI)
class LongHistoriesIT {

    private static final int PAGES_OF_KIND = Depth.of(1, 2);

    @Autowired
    RecordAlarms alarms;

    @Autowired
    Comparison.Source comparisonSources;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    JsonMapper json;

    @Autowired
    PlatformTransactionManager transactions;

    @Autowired
    AuditSearchIndex searchIndex;

    @Value("${spring.datasource.url}")
    String url;

    private RecordCheck narrow;
    private UUID firm;
    private String page;

    @BeforeEach
    void everyHistoryIsLong() {
        searchIndex.indexNewEntries();
        narrow = new RecordCheck(comparisonSources, alarms, jdbc, json, transactions, new MovableClock(), 0);
        firm = jdbc.queryForObject("""
                SELECT o.id FROM organisation o WHERE o.merged_into IS NULL AND (SELECT count(*) FROM audit_word w
                  WHERE w.stream = 'system' AND w.event LIKE 'actor.organisation-%' AND w.about @> ARRAY[o.id::text]) > 1 ORDER BY o.name LIMIT 1
                """, UUID.class);
        page = "/actors/" + firm;
    }

    @Test
    void partialAndFullReadsFindTheSameDifferencesForEveryRecordKind() {
        RecordCheck whole = new RecordCheck(
                comparisonSources, alarms, jdbc, json, transactions, new MovableClock(), Integer.MAX_VALUE);
        List<String> pages = comparisonSources.create(it -> true).stream()
                .flatMap(kind -> kind.rows().all().stream()
                        .map(Row::path)
                        .filter(Objects::nonNull)
                        .distinct()
                        .limit(PAGES_OF_KIND))
                .distinct()
                .toList();

        assertThat(pages)
                .hasSizeGreaterThan(20)
                .allSatisfy(it -> assertThat(narrow.on(it)).as(it).isEqualTo(whole.on(it)));
    }

    @Test
    void aChangedRecordIsFoundAndClearedOnceItIsPutBack() throws SQLException {
        asOwner("UPDATE organisation SET name = name || '!' WHERE id = '%s'");
        try {
            assertThat(narrow.on(page)).extracting(Difference::field).containsExactly("name");
        } finally {
            asOwner("UPDATE organisation SET name = rtrim(name, '!') WHERE id = '%s'");
        }
        assertThat(narrow.on(page)).isEmpty();
        assertThat(narrow.last()).isEmpty();
    }

    @Test
    void entriesNotYetInTheSearchIndexAreStillRead() throws SQLException {
        asOwner("""
                WITH gone AS (DELETE FROM audit_word WHERE stream = 'system' AND seq >= (SELECT max(seq) FROM audit_word
                  WHERE stream = 'system' AND event LIKE 'actor.organisation-%%' AND about @> ARRAY['%s']) RETURNING seq)
                UPDATE audit_word_until SET seq = (SELECT min(seq) - 1 FROM gone) WHERE stream = 'system'
                """);
        try {
            assertThat(narrow.on(page)).isEmpty();
        } finally {
            searchIndex.indexNewEntries();
        }
    }

    /** @param change SQL with a placeholder for the firm's id */
    private void asOwner(String change) throws SQLException {
        try (Connection connection = TestPostgres.asSuperuser(url);
                Statement statement = connection.createStatement()) {
            statement.execute("SET session_replication_role = replica");
            statement.execute(change.formatted(firm));
        }
    }
}
