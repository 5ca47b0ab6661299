package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Prints row numbers briefly: "2–825, 830". */
public final class RowRanges {

    private static final int MAX_RANGES = 30;

    private RowRanges() {}

    public static String of(Collection<Integer> numbers) {
        List<Integer> rows = numbers.stream().distinct().sorted().toList();
        List<String> ranges = new ArrayList<>();
        int next = 0;
        while (next < rows.size() && ranges.size() < MAX_RANGES) {
            int first = rows.get(next++);
            int last = first;
            while (next < rows.size() && rows.get(next) == last + 1) {
                last = rows.get(next++);
            }
            ranges.add(first == last ? String.valueOf(first) : first + "–" + last);
        }
        return String.join(", ", ranges) + (next < rows.size() ? "…" : "");
    }
}
