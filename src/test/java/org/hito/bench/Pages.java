package org.hito.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pages that people open most. */
final class Pages {
    private static final Pattern INITIATIVE = Pattern.compile("href=\"(/initiatives/[0-9a-f-]{36})\"[^>]*>([^<]*)");

    private Pages() {}

    /** The page's name is its label in the result table. */
    record Page(String name, String by, String path) {}

    static List<Page> mainPages(Person director) throws IOException, InterruptedException {
        String initiative = initiative(director);
        List<Page> pages = new ArrayList<>();
        for (String person : List.of("director", "auditor", "council1")) {
            pages.add(new Page("Home of " + person, person, "/"));
        }
        pages.add(new Page("list of initiatives", "director", "/initiatives"));
        pages.add(new Page(
                "an initiative in operation",
                "director",
                overviews(director, "?status=OPERATING").get(0).path()));
        pages.add(new Page("decisions", "director", "/decisions"));
        pages.add(new Page("timeline of initiatives", "director", "/cockpit"));
        pages.add(new Page("search", "director", "/search?q=energia"));
        pages.add(new Page("directory, for an auditor", "auditor", "/actors"));
        pages.add(new Page("directory, for a director", "director", "/actors"));
        pages.add(new Page("audit", "auditor", "/audit"));
        pages.add(new Page("history", "auditor", initiative + "/history"));
        return pages;
    }

    /** Returns the path of an initiative that exists on both servers. */
    static String initiative(Person person) throws IOException, InterruptedException {
        return overviews(person, "").get(0).path();
    }

    /** Returns the path of an initiative in operation. */
    static String operating(Person person) throws IOException, InterruptedException {
        return overviews(person, "?status=OPERATING").get(0).path();
    }

    /** All of them, because the page's work depends on the phase and on whether the council is voting. */
    static List<Page> overviewsInCreation(Person director) throws IOException, InterruptedException {
        return overviews(director, "?status=IN_CREATION");
    }

    private static List<Page> overviews(Person director, String filter) throws IOException, InterruptedException {
        Map<String, Page> pages = new LinkedHashMap<>();
        Matcher link = INITIATIVE.matcher(director.body("/initiatives" + filter));
        while (link.find()) {
            // a row's first link is the name
            pages.putIfAbsent(
                    link.group(1), new Page("overview of " + link.group(2).strip(), "director", link.group(1)));
        }
        if (pages.isEmpty()) {
            throw new IllegalStateException("The list /initiatives" + filter + " is empty");
        }
        return List.copyOf(pages.values());
    }
}
