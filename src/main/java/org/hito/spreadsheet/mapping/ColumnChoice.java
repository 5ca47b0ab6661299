package org.hito.spreadsheet.mapping;

import java.util.List;

/**
 * Several columns of an uploaded sheet that could each hold the same import field. The user has to choose.
 *
 * @param candidates each is one column, or several that hold the field together, such as year and month
 */
public record ColumnChoice(String field, List<List<Integer>> candidates) {

    /** The answer that lets the fields of the single columns decide. The page sends it once the question is answered. */
    public static final String ASSIGNED = "ASSIGNED";

    /** @param columns counted from 0; with fewer than two there is no question */
    public static ColumnChoice between(String field, List<Integer> columns) {
        return new ColumnChoice(field, columns.stream().map(List::of).toList());
    }

    /** The key of the answer, for an importer with one target. */
    public static String key(String field) {
        return ColumnQuestion.KEY + field;
    }
}
