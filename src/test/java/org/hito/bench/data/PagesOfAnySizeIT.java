package org.hito.bench.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.hito.dashboard.search.FileIndexer;
import org.hito.dashboard.search.PassageIndex;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/**
 * Checks that the number of SQL statements that a page runs, and of database blocks that they read, does not grow with
 * the data. Both are measured when the lists are already full, and again with twice the data (three times in a thorough
 * run).
 */
@DemoTest
@AtDepth(Depth.THOROUGH)
class PagesOfAnySizeIT {

    private static final int FULL = 20;
    private static final int MORE = Depth.of(2, 3);

    /** With three times the data, an index may be one level deeper, and a nearly full list may read its remaining rows. */
    private static final double BLOCKS = 1.4;

    /** The menu counts up to a hundred tasks, and each takes four blocks. */
    private static final int FEW_BLOCKS = 400;

    private static final int FEW_STATEMENTS = 4;

    /** A list that was not yet full reads the rest of a page, and each row needs names from several tables. */
    private static final int BLOCKS_OF_ROW = 20;

    private static final int ROWS_OF_PAGE = 100;

    @Autowired
    Environment environment;

    @Autowired
    DataSource pool;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    PassageIndex passages;

    @Autowired
    FileIndexer files;

    /**
     * @param blocks the 8 kB blocks read from memory or disk, by statement
     * @param rows the rows returned, by statement
     */
    private record Asked(long statements, Map<String, Long> blocks, Map<String, Long> rows) {

        long all() {
            return blocks.values().stream().mapToLong(it -> it).sum();
        }

        boolean growsTo(Asked later) {
            return later.statements > statements + FEW_STATEMENTS
                    || later.all() > all() * BLOCKS + FEW_BLOCKS + BLOCKS_OF_ROW * moreRows(later);
        }

        /** Returns the additional rows of the list that grew most. */
        private long moreRows(Asked later) {
            return later.rows.entrySet().stream()
                    .mapToLong(it -> Math.min(it.getValue(), ROWS_OF_PAGE) - rows.getOrDefault(it.getKey(), 0L))
                    .max()
                    .orElse(0);
        }

        /** Describes the growth in numbers, with the three statements that grew most. */
        String told(Asked later) {
            String most = later.blocks.entrySet().stream()
                    .sorted(Comparator.comparingLong(it -> blocks.getOrDefault(it.getKey(), 0L) - it.getValue()))
                    .limit(3)
                    .map(it -> blocks.getOrDefault(it.getKey(), 0L) + " to " + it.getValue() + " for " + it.getKey())
                    .collect(Collectors.joining("\n"));
            return "%d to %d statements, %d to %d blocks, of these %s"
                    .formatted(statements, later.statements, all(), later.all(), most);
        }
    }

    @Test
    void statementsAndBlocksPerPageDoNotGrowWithTheData() throws Exception {
        String url = environment.getRequiredProperty("spring.datasource.url");
        String name = url.substring(url.lastIndexOf('/') + 1);
        compareOrganisations();
        // each file is read once, and its text is copied with it
        files.indexNewFiles();
        try (Connection aside = TestPostgres.asSuperuser("/postgres")) {
            JdbcTemplate server = new JdbcTemplate(new SingleConnectionDataSource(aside, true));
            // each size is built from the original demo data
            leave(server, name);
            server.execute("CREATE DATABASE " + name + "_again TEMPLATE " + name);
            Map<String, Asked> full = asked(url, FULL);
            leave(server, name);
            server.execute("DROP DATABASE " + name + " WITH (FORCE)");
            server.execute("ALTER DATABASE " + name + "_again RENAME TO " + name);
            Map<String, Asked> more = asked(url, FULL * MORE);

            List<String> growing = new ArrayList<>();
            full.forEach((page, before) -> {
                Asked later = more.get(page);
                if (before.growsTo(later)) {
                    growing.add(page + ": " + before.told(later));
                }
            });
            assertThat(growing).isEmpty();
        }
    }

    /** The duplicates page compares organisations in steps and shows its progress. */
    private void compareOrganisations() throws Exception {
        String told;
        do {
            told = mvc.perform(get("/actors/duplicates").with(as.visitor("director")))
                    .andReturn()
                    .getResponse()
                    .getContentAsString();
        } while (told.contains("<progress"));
    }

    /** The auditor's Home scans new audit entries for a limited time, and would go on with the copies when it is measured. */
    private void scanForRedFlags(JdbcTemplate server) throws Exception {
        String scanned = "SELECT coalesce(sum(seq), 0) FROM portfolio_clue_looked";
        long written = server.queryForObject("SELECT sum(seq) FROM audit_stream", Long.class);
        RequestPostProcessor auditor = as.visitor("auditor");
        while (server.queryForObject(scanned, Long.class) < written) {
            open("/", auditor);
        }
    }

    /** A search first indexes recent changes for a limited time, and would go on with the copies when it is measured. */
    private void indexForSearch(JdbcTemplate server) {
        passages.update();
        files.indexNewFiles();
        server.execute("VACUUM ANALYZE search_entry, search_word, search_progress");
    }

    private void leave(JdbcTemplate server, String name) throws Exception {
        pool.unwrap(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
        server.queryForList("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = ?", name);
    }

    private Map<String, Asked> asked(String url, int times) throws Exception {
        try (Connection superuser = TestPostgres.asSuperuser(url)) {
            JdbcTemplate server = new JdbcTemplate(new SingleConnectionDataSource(superuser, true));
            server.execute("CREATE EXTENSION pg_stat_statements");
            server.execute("ALTER DATABASE " + superuser.getCatalog() + " SET pg_stat_statements.track = 'top'");
            LargeData.grow(superuser, times, Path.of(environment.getRequiredProperty("hito.data-dir")));
            return asked(server);
        }
    }

    private Map<String, Asked> asked(JdbcTemplate server) throws Exception {
        // connections read their settings when they are opened
        pool.unwrap(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
        scanForRedFlags(server);
        indexForSearch(server);
        Map<String, Asked> asked = new LinkedHashMap<>();
        Map<String, RequestPostProcessor> visitors = new HashMap<>();
        for (GrowingPages.Page page : GrowingPages.in(server)) {
            RequestPostProcessor visitor = visitors.computeIfAbsent(page.reader(), as::visitor);
            // the first request loads texts and models, which are then cached
            open(page.path(), visitor);
            server.execute("SELECT pg_stat_statements_reset()");
            open(page.path(), visitor);
            asked.put(page.name(), read(server));
        }
        return asked;
    }

    /** Leaves out the count of a list, which grows until it stops at 1,000 rows. {@code ListsTest} checks that it does. */
    private static Asked read(JdbcTemplate server) {
        Map<String, Long> blocks = new HashMap<>();
        Map<String, Long> rows = new HashMap<>();
        long statements = 0;
        for (Map<String, Object> row : server.queryForList("""
                SELECT left(regexp_replace(s.query, '\\s+', ' ', 'g'), 300) AS query, s.calls, s.rows, s.shared_blks_hit + s.shared_blks_read AS blocks
                FROM pg_stat_statements s JOIN pg_database d ON d.oid = s.dbid
                WHERE d.datname = current_database() AND s.userid <> current_user::regrole
                  AND s.query NOT LIKE '%ORDER BY % LIMIT %) matching GROUP BY%'
                """)) {
            blocks.merge((String) row.get("query"), (Long) row.get("blocks"), Long::sum);
            rows.merge((String) row.get("query"), (Long) row.get("rows"), Long::sum);
            statements += (Long) row.get("calls");
        }
        return new Asked(statements, blocks, rows);
    }

    private void open(String path, RequestPostProcessor visitor) throws Exception {
        assertThat(mvc.perform(get(path).with(visitor))
                        .andReturn()
                        .getResponse()
                        .getStatus())
                .as(path)
                .isEqualTo(200);
    }
}
