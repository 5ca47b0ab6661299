package org.hito.results.importing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hito.spreadsheet.table.Sheet;

/**
 * Finds the text columns, such as a country, that split an uploaded sheet of measurements into groups. Without them, many
 * rows would have the same indicator and date.
 */
final class GroupingColumnFinder {

    private static final int MAX_COLUMNS = 3;

    private GroupingColumnFinder() {}

    /** @param key the columns that already tell rows apart */
    static List<Integer> find(Sheet sheet, List<Integer> key, List<Integer> candidates) {
        List<Integer> all = new ArrayList<>(key);
        int rows = distinctRows(sheet, all);
        for (int column : candidates) {
            if (3 * sheet.lines().size() < 4 * rows || all.size() - key.size() == MAX_COLUMNS) {
                break;
            }
            all.add(column);
            int divided = distinctRows(sheet, all);
            // A remark column that distinguishes only a few corrections does not divide the series.
            if (3 * divided >= 4 * rows) {
                rows = divided;
            } else {
                all.remove(all.size() - 1);
            }
        }
        return all.subList(key.size(), all.size());
    }

    /** A blank cell continues the label above it. */
    private static int distinctRows(Sheet sheet, List<Integer> columns) {
        Set<List<String>> rows = new HashSet<>();
        String[] labels = new String[columns.size()];
        Arrays.fill(labels, "");
        for (Sheet.Line line : sheet.lines()) {
            for (int i = 0; i < labels.length; i++) {
                String cell = line.cell(columns.get(i));
                labels[i] = cell.isEmpty() ? labels[i] : cell;
            }
            rows.add(List.of(labels));
        }
        return rows.size();
    }
}
