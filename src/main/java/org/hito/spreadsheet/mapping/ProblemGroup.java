package org.hito.spreadsheet.mapping;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One error message of a spreadsheet import, with all the rows in which it occurs.
 *
 * @param place the column, after its sheet if there are several; may be empty
 * @param message that of the first occurrence
 * @param count how often the error occurs
 * @param examples the first few different cells or row names
 */
public record ProblemGroup(String place, String message, int count, List<Integer> rows, List<String> examples) {

    private static final int MAX_EXAMPLES = 10;

    /**
     * @param row 0 if the error is not in a row
     * @param example the cell or the name of the row; may be empty
     */
    public record Occurrence(int row, String place, String message, String example) {

        /** Messages that differ only in the cell that they quote are of one kind. */
        private List<String> kind() {
            return List.of(place, message.replace("«" + example + "»", "").replace("“" + example + "”", ""));
        }
    }

    /** Groups equal messages about the same place, the most frequent first. */
    public static List<ProblemGroup> of(Stream<Occurrence> occurrences) {
        return occurrences
                .collect(Collectors.groupingBy(Occurrence::kind, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> new ProblemGroup(
                        same.get(0).place(),
                        same.get(0).message(),
                        same.size(),
                        same.stream()
                                .map(Occurrence::row)
                                .filter(it -> it > 0)
                                .distinct()
                                .toList(),
                        same.stream()
                                .map(Occurrence::example)
                                .filter(it -> !it.isEmpty())
                                .distinct()
                                .limit(MAX_EXAMPLES)
                                .toList()))
                .sorted(Comparator.comparingInt(ProblemGroup::count).reversed())
                .toList();
    }

    public String rowRanges() {
        return RowRanges.of(rows);
    }
}
