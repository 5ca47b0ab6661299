package org.hito.bench;

import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.bench.Row.Aim;
import org.hito.bench.data.GrowingPages;
import org.hito.bench.data.GrowingPages.Page;
import org.hito.platform.database.ServedDatabase;
import org.hito.platform.database.TestServer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Of all pages that grow with a community, those that take longest with the large data. */
final class SlowestPage {

    private static final double AT_ONCE = Duration.ofMillis(100).toNanos();
    private static final int WARM = 8;
    private static final int TURNS = 7;
    private static final int NAMED = 5;

    /** An export, and a comparison that shows its progress. */
    private static final Set<String> ON_DEMAND = Set.of("/audit/clues.json?clue=SAME_FIRM", "/actors/duplicates");

    private SlowestPage() {}

    static void measure(Table table, Server large, Path data) throws Exception {
        List<Page> pages;
        try (Connection superuser = new ServedDatabase(data).superuser(TestServer.DATABASE)) {
            pages = GrowingPages.in(new JdbcTemplate(new SingleConnectionDataSource(superuser, true)));
        }
        Map<String, Person> readers = new HashMap<>();
        Map<String, Double> took = new HashMap<>();
        for (Page page : pages) {
            if (!readers.containsKey(page.reader())) {
                readers.put(page.reader(), new Person(large, page.reader()));
            }
            Person reader = readers.get(page.reader());
            if (!ON_DEMAND.contains(page.path())) {
                took.put(page.name(), Turns.medians(WARM, TURNS, List.of(() -> reader.open(page.path())))[0]);
            }
        }
        List<Map.Entry<String, Double>> slowest = took.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(NAMED)
                .toList();
        table.add(Row.of(
                "the slowest of %d pages with the large data".formatted(took.size()),
                slowest.get(0).getValue(),
                AT_ONCE,
                Row::millis,
                Aim.atMost(1),
                0));
        table.note(slowest.stream()
                .map(it -> it.getKey() + " " + Row.millis(it.getValue()))
                .collect(Collectors.joining(", ", "The slowest pages: ", ".")));
    }
}
