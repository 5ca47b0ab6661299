package org.hito.bench;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.bench.data.GrowingPages.Page;
import org.hito.testing.TestClock;
import org.springframework.web.util.HtmlUtils;

/**
 * Crawls the application's links to find the pages to test or benchmark, because a hand-written list would miss some.
 */
public final class Links {

    /** Returns the page, if the reader may open it. */
    public interface Reader {
        Optional<String> page(String path) throws Exception;
    }

    /** Marks the pages that can be read as of an earlier date. */
    private static final String ASKS_FOR_DAY = "name=\"at\"";

    private static final Pattern LINK = Pattern.compile("(?:href|hx-get)=\"(/[^\"#]*)");

    /** Links to skip: files, settings that change all later pages, and pages that compute on demand. */
    private static final Pattern APART = Pattern.compile(
            "^/(assets|api)|^[^?]*\\.[a-z]+($|\\?)|[?&](lang|theme|format|export|whole)=|/(sign-out|content|duplicates|everything)|verif|proof|download");

    /** How many readers open each kind of page below the menu. */
    private static final int READERS_OF_KIND = 2;

    private final Map<String, Integer> opened = new HashMap<>();

    private final List<String> first;
    private final int readersOfKind;

    /** Follows links from the start pages. */
    public Links() {
        this(READERS_OF_KIND);
    }

    /** @param readersOfKind how many readers open each kind of page below the menu */
    public Links(int readersOfKind) {
        this(List.of("/", "/public"), readersOfKind);
    }

    /** @param first the pages from which links are followed; of each kind, the page fewest links away is opened */
    public Links(List<String> first) {
        this(first, READERS_OF_KIND);
    }

    private Links(List<String> first, int readersOfKind) {
        this.first = first;
        this.readersOfKind = readersOfKind;
    }

    /** Returns one page of each kind that the reader can reach, also as of some days ago. */
    public List<Page> follow(String name, Reader reader) throws Exception {
        List<Page> found = new ArrayList<>();
        Set<String> kinds = new HashSet<>();
        Queue<String> ahead = new ArrayDeque<>(first);
        while (!ahead.isEmpty()) {
            String path = ahead.remove();
            String kind = kind(path);
            if (APART.matcher(path).find()
                    || !kinds.add(kind)
                    || kind.lastIndexOf('/') > 0 && opened.getOrDefault(kind, 0) >= readersOfKind) {
                continue;
            }
            Optional<String> page = reader.page(path);
            if (page.isPresent()) {
                opened.merge(kind, 1, Integer::sum);
                found.add(new Page(name, name + " " + kind, path));
                if (page.get().contains(ASKS_FOR_DAY) && !path.contains("?")) {
                    ahead.add(path + "?at=" + TestClock.today().minusDays(2));
                }
                LINK.matcher(page.get()).results().forEach(it -> ahead.add(HtmlUtils.htmlUnescape(it.group(1))));
            }
        }
        return found;
    }

    static String withoutIds(String path) {
        return path.replaceAll("[0-9a-f]{8}-[0-9a-f-]{27}", "{id}");
    }

    /** Returns the path without ids, numbers and parameter values. */
    static String kind(String path) {
        String[] parts = path.split("\\?", 2);
        String place = withoutIds(parts[0])
                .replaceAll("/\\d[\\d-]*", "/{n}")
                .replaceFirst("(/assessments/.*/items/).*", "$1{item}");
        return parts.length == 1
                ? place
                : Arrays.stream(parts[1].split("&"))
                        .map(it -> it.replaceFirst("=.*", ""))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining("&", place + "?", ""));
    }
}
