package org.hito.bench;

import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.bench.data.GrowingPages;
import org.hito.bench.data.GrowingPages.Page;
import org.hito.platform.database.ServedDatabase;
import org.hito.platform.database.TestServer;
import org.hito.testing.TestClock;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Finds the slowest pages on the large data set, among those that links and filters lead to and those that grow with a
 * community.
 */
final class SlowestPage {

    private static final double FAST = Duration.ofMillis(100).toNanos();
    private static final double SLOW = Duration.ofSeconds(1).toNanos();
    private static final int TURNS = 3;
    private static final int NAMED = 20;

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

    /** Filters to skip: those that produce a file or a proof, or compute on demand. */
    private static final Pattern FILTERS_APART =
            Pattern.compile("^[^?]*(\\.[a-z]+\\?|making|export|verif|proof|erasure|duplicates)");

    private SlowestPage() {}

    private static String earlier() {
        return AT + TestClock.today().minusMonths(6);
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
        Set<String> filtersTried = new HashSet<>();
        for (String name : READERS) {
            readers.put(name, new Person(large, name));
            pages.addAll(found(name, readers.get(name), ways, filtersTried));
            System.out.printf("Slowest page: crawled as %s, %d pages so far%n", name, pages.size());
        }
        Map<Page, Double> once = new HashMap<>();
        for (Page page : new LinkedHashSet<>(pages)) {
            if (!ON_DEMAND.contains(page.path())) {
                once.put(page, readers.get(page.reader()).open(page.path()));
            }
        }
        table.note("Of %d pages with the large data, %d take longer than %s and %d longer than %s. The slowest:"
                .formatted(once.size(), over(FAST, once), Row.millis(FAST), over(SLOW, once), Row.seconds(SLOW)));
        List<Page> slowest = once.entrySet().stream()
                .sorted(Map.Entry.<Page, Double>comparingByValue().reversed())
                .limit(NAMED)
                .map(Map.Entry::getKey)
                .toList();
        for (Page page : slowest) {
            Turns.Work opening = () -> readers.get(page.reader()).open(page.path());
            table.note("- %s: %s".formatted(page.name(), Row.millis(Turns.medians(0, TURNS, List.of(opening))[0])));
        }
    }

    private static long over(double limit, Map<Page, Double> times) {
        return times.values().stream().filter(it -> it > limit).count();
    }

    /** Each filter is tried with one value and by one reader, because all combinations would take hours. */
    private static List<Page> found(String name, Person reader, List<Links> ways, Set<String> filtersTried)
            throws Exception {
        List<Page> pages = new ArrayList<>();
        List<String> filtered = new ArrayList<>();
        for (Links links : ways) {
            pages.addAll(links.follow(name, path -> {
                Optional<String> page = reader.page(path);
                page.stream()
                        .flatMap(it -> Filters.on(path, it))
                        .filter(it -> !FILTERS_APART.matcher(it).find() && filtersTried.add(Links.kind(it)))
                        .forEach(filtered::add);
                return page;
            }));
        }
        for (String path : filtered) {
            if (reader.page(path).isPresent()) {
                pages.add(new Page(name, name + " " + Links.withoutIds(path), path));
            }
        }
        return pages;
    }
}
