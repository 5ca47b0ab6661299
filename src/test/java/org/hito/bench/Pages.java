package org.hito.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.bench.Row.Aim;

/**
 * Benchmarks each main page on a large database, against the same page on a database that is just large enough to fill
 * its lists. The times on the small demonstration data are reported too.
 */
final class Pages {

    private static final Aim AIM = Aim.atMost(1.5);
    /**
     * Warm-up requests. Many pages have not been opened before, and code that is not yet JIT-compiled would hide the effect
     * of the data size.
     */
    private static final int WARM = 40;

    private static final int TURNS = 41;
    private static final Pattern INITIATIVE = Pattern.compile("href=\"/initiatives/([0-9a-f-]{36})\"");

    private final Server small;
    private final Server full;
    private final Server large;
    private final Map<String, Person[]> people = new LinkedHashMap<>();

    Pages(Server small, Server full, Server large) {
        this.small = small;
        this.full = full;
        this.large = large;
    }

    /** The page's name is its label in the result table. */
    record Page(String name, String by, String path) {}

    void measure(Table table) throws Exception {
        List<String> shown = new ArrayList<>(List.of(
                "",
                "| page | KiB, small | full | large | ms, small | full | large | large against full |",
                "|---".repeat(8) + "|"));
        for (Page page : mainPages(people("director")[0])) {
            Person[] all = people(page.by);
            double[] medians = Turns.medians(
                    WARM,
                    TURNS,
                    List.of(
                            () -> all[1].open(page.path),
                            () -> all[0].open(page.path),
                            () -> all[2].open(page.path),
                            () -> all[2].open(page.path)));
            table.add(Row.of(
                    page.name + ", large against full",
                    medians[0],
                    medians[2],
                    Row::millis,
                    AIM,
                    medians[3] / medians[2]));
            shown.add(String.format(
                    Locale.ROOT,
                    "| %s | %d | %d | %d | %.1f | %.1f | %.1f | %.2f |",
                    page.name,
                    all[0].body(page.path).length() / 1024,
                    all[2].body(page.path).length() / 1024,
                    all[1].body(page.path).length() / 1024,
                    medians[1] / 1e6,
                    medians[2] / 1e6,
                    medians[0] / 1e6,
                    medians[0] / medians[2]));
        }
        table.note(String.join("\n", shown) + "\n");
    }

    static List<Page> mainPages(Person director) throws IOException, InterruptedException {
        String initiative = initiative(director);
        List<Page> pages = new ArrayList<>();
        for (String person : List.of("director", "auditor", "council1")) {
            pages.add(new Page("start page of " + person, person, "/"));
        }
        pages.add(new Page("list of initiatives", "director", "/initiatives"));
        pages.add(new Page("an initiative", "director", initiative));
        pages.add(new Page("decisions", "director", "/decisions"));
        pages.add(new Page("board of all initiatives", "director", "/cockpit"));
        pages.add(new Page("search", "director", "/search?q=energia"));
        pages.add(new Page("actors, for an auditor", "auditor", "/actors"));
        pages.add(new Page("actors, for a director", "director", "/actors"));
        pages.add(new Page("audit", "auditor", "/audit"));
        pages.add(new Page("history", "auditor", initiative + "/history"));
        return pages;
    }

    /** Returns the path of an initiative that exists on both servers. */
    static String initiative(Person person) throws IOException, InterruptedException {
        Matcher link = INITIATIVE.matcher(person.body("/initiatives"));
        if (!link.find()) {
            throw new IllegalStateException("The list of initiatives names none");
        }
        return "/initiatives/" + link.group(1);
    }

    private Person[] people(String name) throws IOException, InterruptedException {
        if (!people.containsKey(name)) {
            people.put(name, new Person[] {new Person(small, name), new Person(large, name), new Person(full, name)});
        }
        return people.get(name);
    }
}
