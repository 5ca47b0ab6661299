package org.hito.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.bench.Row.Aim;
import org.hito.bench.data.GrowingPages.Page;
import org.hito.testing.TestClock;

/**
 * Compares the slowest pages of a large chamber with the director's Home. It finds them among the pages that links and filters
 * lead to, and those that grow with a community.
 */
final class SlowestPage {
    private static final Aim AIM = Aim.atMost(4);
    /** The crawl's times are rough, so every page that comes near the aim is timed again. */
    private static final Aim CLEARLY_MET = Aim.atMost(2.5);

    private static final int TURNS = 9;

    /** The table has this many kinds of page, and any others that come near the aim. */
    private static final int LISTED = 10;

    private static final List<String> READERS =
            List.of("director", "auditor", "chair", "secretary", "council1", "professional", "advisor1", "admin");

    /** The aim does not apply to downloads and previews. */
    private static final Pattern EXEMPT = Pattern.compile("\\.json|/erasure$");

    private static final Pattern LIST_VARIANT = Pattern.compile("[?&](sort|after|totals|at)=");

    private static final String AT = "?at=";

    /** Pages that are also opened as of six months ago. */
    private static final Set<String> THEN =
            Set.of("director /initiatives/{one}", "director /bodies/{council}", "auditor /initiatives/{one}/dossier");

    /** Links are first followed from these pages. Others of their kind lead to less data and miss some kinds of pages. */
    private static final Set<String> LARGEST = Set.of("director /initiatives/{one}", "director /bodies/{council}");

    /** Filters to skip: those that produce a file or a proof, or compute on demand. */
    private static final Pattern FILTERS_APART =
            Pattern.compile("^[^?]*(\\.[a-z]+\\?|making|export|verif|proof|erasure|duplicates)");

    private final Map<String, Person> readers = new HashMap<>();
    private final Map<Page, Double> times = new LinkedHashMap<>();
    private final Set<String> filtersTried = new HashSet<>();

    SlowestPage(Server server) throws Exception {
        for (String name : READERS) {
            readers.put(name, new Person(server.port, name));
        }
    }

    void measure(Table table, List<Page> growing) throws Exception {
        visitAll(growing);
        Turns.Work home = () -> readers.get("director").open("/");
        double homeTime = Turns.medians(TURNS, 3 * TURNS, List.of(home))[0];
        for (var page : times.entrySet()) {
            // a first request also loads classes and parses templates
            if (page.getValue() > 2 * homeTime) {
                page.setValue(Math.min(page.getValue(), open(page.getKey())));
            }
        }
        double median = Row.median(times.values().stream().mapToDouble(it -> it).toArray());
        table.note("%d pages were opened. The median took %s, and the director's Home %s."
                .formatted(times.size(), Row.millis(median), Row.millis(homeTime)));
        List<Page> slowestFirst = times.keySet().stream()
                .sorted(Comparator.<Page, Double>comparing(times::get).reversed())
                .toList();
        Files.write(
                Path.of("target", "bench-pages.txt"),
                slowestFirst.stream()
                        .map(it -> Row.millis(times.get(it)) + " " + it.reader() + " " + it.path())
                        .toList());
        Set<String> kinds = new HashSet<>();
        for (Page page : slowestFirst) {
            boolean wanted = kinds.size() < LISTED || !CLEARLY_MET.metBy(times.get(page) / homeTime);
            if (wanted && kinds.add(Links.kind(page.path().replaceFirst("\\?.*", "")))) {
                double[] medians = Turns.medians(0, TURNS, List.of(() -> open(page), home, home));
                table.add(Row.of(
                        page.name() + " / Home",
                        medians[0],
                        (medians[1] + medians[2]) / 2,
                        Row::millis,
                        AIM,
                        medians[2] / medians[1]));
            }
        }
    }

    private void visitAll(List<Page> growing) throws Exception {
        for (Page page : growing) {
            if (!EXEMPT.matcher(page.path()).find()
                    && visit(page.reader(), page.path()).isEmpty()) {
                throw new IllegalStateException(page + " did not open");
            }
            if (THEN.contains(page.name())) {
                visit(page.reader(), page.path() + AT + TestClock.today().minusMonths(6));
            }
        }
        List<String> first = new ArrayList<>();
        growing.stream().filter(it -> LARGEST.contains(it.name())).forEach(it -> first.add(it.path()));
        first.addAll(List.of("/", "/public"));
        Links links = new Links(first);
        for (String reader : READERS) {
            crawl(reader, links);
            System.out.printf("Crawled as %s, %d pages so far%n", reader, times.size());
        }
    }

    /** Each filter is tried with one value and by one reader, because all combinations would take hours. */
    private void crawl(String reader, Links links) throws Exception {
        List<String> filtered = new ArrayList<>();
        links.follow(reader, path -> {
            Optional<String> page = isLeftOut(reader, path) ? Optional.empty() : visit(reader, path);
            page.stream()
                    .flatMap(it -> Filters.on(path, it))
                    .filter(it -> !FILTERS_APART.matcher(it).find() && filtersTried.add(Links.kind(it)))
                    .forEach(filtered::add);
            return page;
        });
        for (String path : filtered) {
            visit(reader, path);
        }
    }

    /** Links combine the parameters of a list in many ways. Only the two readers who see most try them, and only in pairs. */
    private static boolean isLeftOut(String reader, String path) {
        long parameters =
                Links.kind(path).chars().filter(it -> it == '?' || it == '&').count();
        return EXEMPT.matcher(path).find()
                || LIST_VARIANT.matcher(path).find() && (parameters > 2 || READERS.indexOf(reader) > 1);
    }

    private Optional<String> visit(String reader, String path) throws Exception {
        long begin = System.nanoTime();
        Optional<String> html = readers.get(reader).page(path);
        if (html.isPresent()) {
            times.merge(
                    new Page(
                            reader, reader + " " + Links.withoutIds(path).replaceFirst("after=[^&]*", "after=…"), path),
                    (double) (System.nanoTime() - begin),
                    Math::min);
        }
        return html;
    }

    private double open(Page page) throws Exception {
        return readers.get(page.reader()).open(page.path());
    }
}
