package org.hito.journey;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.hito.testing.Depth;

/** Decides for which records a user requests each GET route. Users take turns, so that together they see many records. */
final class RouteCoverage {

    /** In a thorough run, a user requests every third record of a route. */
    private static final int RECORD_STEP = 3;

    /** One of these documents takes as long as a hundred pages. */
    private static final Pattern DOCUMENT = Pattern.compile(".*(\\.zip|\\.pdf|/report|ocel\\.json)");

    private static final int DOCUMENT_STEP = 4;

    private final Collection<List<String>> routes;
    private final Collection<List<String>> kinds;

    RouteCoverage(Map<String, List<String>> pathsByRoute) {
        routes = pathsByRoute.values();
        kinds = routes.stream()
                .flatMap(List::stream)
                .distinct()
                .collect(groupingBy(ReadablePaths::kind, TreeMap::new, toList()))
                .values();
    }

    /** Requests every route that the user has not requested yet. A thorough run adds the user's share of all records. */
    void requestEveryRoute(Crawler crawler, int turn) {
        if (Depth.isThorough()) {
            requestShare(crawler, turn);
        }
        int offset = turn;
        for (List<String> paths : routes) {
            if (paths.stream().map(ReadablePaths::kind).noneMatch(crawler.requestedKinds()::contains)) {
                crawler.visit(paths.get(offset % paths.size()));
                crawler.followLinks();
            }
            offset++;
        }
    }

    /** Tries the records of each kind of path until one opens, because many pages exist only in some states of a record. */
    void openEveryKind(Crawler crawler, int turn) {
        int offset = turn;
        for (List<String> paths : kinds) {
            List<String> rotated = new ArrayList<>(paths);
            Collections.rotate(rotated, offset++);
            for (String path : rotated) {
                if (!crawler.openedKinds().contains(ReadablePaths.kind(path))) {
                    crawler.visit(path);
                    crawler.followLinks();
                }
            }
        }
    }

    void requestAll(Crawler crawler) {
        kinds.forEach(paths -> paths.forEach(crawler::visit));
    }

    private void requestShare(Crawler crawler, int turn) {
        int offset = turn;
        for (List<String> paths : kinds) {
            int step = DOCUMENT.matcher(paths.get(0)).matches() ? DOCUMENT_STEP : Math.min(RECORD_STEP, paths.size());
            for (int i = 0; i < paths.size(); i++) {
                if ((i + offset) % step == 0) {
                    crawler.visit(paths.get(i));
                }
            }
            offset++;
        }
    }
}
