package org.hito.bench.data;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the rows to copy with a record when large benchmark data are made: those that refer to it in any column,
 * recursively. People, councils and settings are shared by all copies and left out.
 */
final class DependentRows {

    private static final List<String> BEGIN = List.of("initiative", "organisation");

    private static final List<String> SHARED = List.of(
            "person",
            "person_access",
            "council_body",
            "council_seat",
            "community_setting",
            "spring_session",
            "sign_in_tries");

    private final Set<String> ids = new HashSet<>();
    private final List<Line> lines = new ArrayList<>();

    /** Returns the rows that depend on any initiative or organisation. */
    static DependentRows ofAll(List<Line> all) {
        Set<String> ids = new HashSet<>();
        all.stream().filter(it -> it.table().isOneOf(BEGIN)).forEach(it -> ids.addAll(it.key()));
        return new DependentRows(all, ids);
    }

    /** @param begin the root ids, which are known to belong to the copied records */
    private DependentRows(List<Line> all, Set<String> begin) {
        ids.addAll(begin);
        Set<String> shared = new HashSet<>();
        List<Line> open = new ArrayList<>();
        for (Line line : all) {
            if (line.table().isOneOf(SHARED)) {
                shared.addAll(line.key());
            } else {
                open.add(line);
            }
        }
        int before;
        do {
            before = lines.size();
            List<Line> rest = new ArrayList<>();
            for (Line line : open) {
                if (line.ids().stream().anyMatch(ids::contains)) {
                    lines.add(line);
                    line.key().stream().filter(it -> !shared.contains(it)).forEach(ids::add);
                } else {
                    rest.add(line);
                }
            }
            open = rest;
        } while (lines.size() > before);
    }

    Set<String> ids() {
        return ids;
    }

    List<Line> lines() {
        return lines;
    }
}
