package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/** Downloads 100,000 rows over HTTP, and prints the time and the heap that is in use meanwhile. */
@DemoTest
class LiveTablesBench {

    private static final int ROWS = 100_000;
    private static final int SAMPLES = 5;
    private static final int MEGABYTE = 1 << 20;

    private final HttpClient http = HttpClient.newHttpClient();

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void largeTablesStreamInConstantMemory(@Autowired DatabaseOwnerCredentials database) throws Exception {
        jdbc.update("""
                INSERT INTO results_measurement (id, indicator, series, value, on_day, source, recorded_by, recorded_at)
                SELECT gen_random_uuid(), i.id, 1, n, DATE '1950-01-01' + n, md5(n::text), i.responsible, now()
                FROM generate_series(1, ?) n, (SELECT * FROM results_indicator LIMIT 4) i
                """, ROWS / 4);
        jdbc.update("""
                INSERT INTO project_spending (id, project, amount, spent_on, concept, evidence, recorded_by, recorded_at)
                SELECT gen_random_uuid(), p.id, n, current_date, md5(n::text), '[]', p.proposer, now()
                FROM generate_series(1, ?) n, (SELECT * FROM project LIMIT 1) p
                """, ROWS);

        try (Connection owner = database.connect();
                Statement statement = owner.createStatement()) {
            statement.execute("ANALYZE results_measurement, project_spending");
        }

        measure("expenses.csv");
        measure("measurements.xlsx");
        stallMoreClientsThanConnections();
    }

    private void stallMoreClientsThanConnections() throws Exception {
        List<InputStream> stalled = new ArrayList<>();
        for (int client = 0; client < 10; client++) {
            stalled.add(open("expenses.csv"));
        }
        try (InputStream body = open("initiatives.csv")) {
            assertThat(body).asString(StandardCharsets.UTF_8).contains("OPERATING");
        }
        for (InputStream body : stalled) {
            body.close();
        }
    }

    /** Downloads the file twice, because the garbage collections would distort the time. */
    private void measure(String file) throws Exception {
        long start = System.nanoTime();
        long size;
        try (InputStream body = open(file)) {
            size = body.transferTo(OutputStream.nullOutputStream());
        }
        long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
        long before = liveHeap();
        List<Long> during = new ArrayList<>();
        try (InputStream body = open(file)) {
            for (int sample = 0; sample < SAMPLES; sample++) {
                body.skipNBytes(size / (SAMPLES + 1));
                during.add(liveHeap());
            }
        }
        System.out.printf(
                "%s: %d MB in %d ms; heap %d MB before, %s MB during%n", file, size / MEGABYTE, millis, before, during);
        assertThat(size).as("at least an id for each row").isGreaterThan(ROWS * 16L);
        assertThat(Collections.max(during)).isLessThan(before + 20);
    }

    private InputStream open(String file) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/tables/" + file))
                .header("Authorization", as.bearer("director"))
                .build();
        return http.send(request, BodyHandlers.ofInputStream()).body();
    }

    /** Reads the usage at the end of the collection, because the server goes on allocating right after it. */
    private static long liveHeap() {
        System.gc();
        long bytes = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
        return bytes / MEGABYTE;
    }
}
