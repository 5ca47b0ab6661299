package org.hito.bench;

import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.bench.data.GrowingPages;
import org.hito.bench.data.GrowingPages.Page;
import org.hito.platform.database.ServedDatabase;
import org.hito.platform.database.TestServer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Finds the slowest pages on the large data set, among those that links and filters lead to and those that grow with a
 * community.
 */
final class SlowestPage {

    private static final double AT_ONCE = Duration.ofMillis(100).toNanos();
    private static final double VERY_SLOW = Duration.ofSeconds(3).toNanos();
    private static final Duration PER_PAGE = Duration.ofSeconds(1);
    private static final int TURNS = 7;
    private static final int NAMED = 8;
    private static final List<String> READERS =
            List.of("director", "auditor", "chair", "secretary", "council1", "professional", "advisor1", "admin");

    /** Pages that compute on demand: an export, and a comparison that shows its progress. */
    private static final Set<String> ON_DEMAND = Set.of("/audit/clues.json?clue=SAME_FIRM", "/actors/duplicates");

    private static final String AT = "?at=";

    /** Pages that are also opened as of six months ago. */
    private static final Set<String> THEN =
            Set.of("director /initiatives/{one}", "director /bodies/{council}", "auditor /initiatives/{one}/dossier");

    /** Links are also followed from these pages. Others of their kind lead to less data and miss some kinds of pages. */
    private static final Set<String> LARGEST = Set.of("director /initiatives/{one}", "director /bodies/{council}");

    /** Filters to skip: those that produce a file or a proof, and the audit text search, which shows its progress. */
    private static final Pattern FILTERS_APART = Pattern.compile(
            "^[^?]*(\\.[a-z]+\\?|making|export|verif|proof|erasure|duplicates)|^/audit/search\\?words=(?!energia$|xylofon$)");

    private SlowestPage() {}

    private static String earlier() {
        return AT + LocalDate.now(ZoneOffset.UTC).minusMonths(6);
    }

    static void measure(Table table, Server large, Path data) throws Exception {
        List<Page> pages;
        try (Connection superuser = new ServedDatabase(data).superuser(TestServer.DATABASE)) {
            pages = new ArrayList<>(GrowingPages.in(new JdbcTemplate(new SingleConnectionDataSource(superuser, true))));
        }
        List.copyOf(pages).stream()
                .filter(it -> THEN.contains(it.name()))
                .forEach(it -> pages.add(new Page(it.reader(), it.name() + AT, it.path() + earlier())));
        List<String> largest = pages.stream()
                .filter(it -> LARGEST.contains(it.name()))
                .map(Page::path)
                .toList();
        Map<String, Person> readers = new HashMap<>();
        List<Links> ways = List.of(new Links(), new Links(largest));
        for (String name : READERS) {
            readers.put(name, new Person(large, name));
            pages.addAll(found(name, readers.get(name), ways));
            System.out.printf("Slowest page: crawled as %s, %d pages so far%n", name, pages.size());
        }
        Map<String, Double> took = new HashMap<>();
        for (Page page : new LinkedHashSet<>(pages)) {
            if (!ON_DEMAND.contains(page.path())) {
                double time = time(readers.get(page.reader()), page.path());
                took.merge(page.name(), time, Math::max);
                if (time > AT_ONCE) {
                    System.out.printf("Slowest page: %s takes %s%n", page.name(), Row.millis(time));
                }
            }
        }
        long late = took.values().stream().filter(it -> it > AT_ONCE).count();
        List<Map.Entry<String, Double>> slowest = took.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(Math.max(NAMED, late))
                .toList();
        table.note(slowest.stream()
                .map(it -> it.getKey() + " " + Row.millis(it.getValue()))
                .collect(Collectors.joining(
                        ", ",
                        "Of %d pages with the large data, %d take longer than %s. The slowest: "
                                .formatted(took.size(), late, Row.millis(AT_ONCE)),
                        ".")));
    }

    private static List<Page> found(String name, Person reader, List<Links> ways) throws Exception {
        List<Page> pages = new ArrayList<>();
        Map<String, String> filtered = new LinkedHashMap<>();
        for (Links links : ways) {
            pages.addAll(links.follow(name, path -> {
                Optional<String> page = reader.page(path);
                page.stream()
                        .flatMap(it -> Filters.on(path, it))
                        .filter(it -> !FILTERS_APART.matcher(it).find())
                        .forEach(it -> filtered.putIfAbsent(name + " " + Links.withoutIds(it), it));
                return page;
            }));
        }
        for (Map.Entry<String, String> one : filtered.entrySet()) {
            if (reader.page(one.getValue()).isPresent()) {
                pages.add(new Page(name, one.getKey(), one.getValue()));
            }
        }
        return pages;
    }

    /** The crawl has opened the page before. One more request is enough if it is fast or very slow; otherwise the median counts. */
    private static double time(Person reader, String path) throws Exception {
        double once = reader.open(path);
        boolean clear = once <= AT_ONCE || once > VERY_SLOW;
        return clear ? once : Turns.medians(0, TURNS, PER_PAGE, List.of(() -> reader.open(path)))[0];
    }
}
