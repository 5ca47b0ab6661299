package org.hito.spreadsheet.upload;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.hito.platform.BadInput;
import org.hito.spreadsheet.file.RowHandler;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;

/**
 * Finds the heading row of a streamed file, and passes on each later row by its fields.
 *
 * @param <F> the fields
 */
final class StreamedTable<F> implements RowHandler {

    private final Vocabulary<F> headings;
    private final Set<F> required;
    private final Consumer<Function<F, String>> rows;
    private final IntConsumer progress;
    private Map<F, Integer> columns = Map.of();
    private List<F> missing;
    private int titleRows;

    StreamedTable(Vocabulary<F> headings, Set<F> required, Consumer<Function<F, String>> rows, IntConsumer progress) {
        this.headings = headings;
        this.required = required;
        this.rows = rows;
        this.progress = progress;
        this.missing = List.copyOf(required);
    }

    /** The required fields that the most complete heading row lacks. */
    List<F> missing() {
        return missing;
    }

    @Override
    public void startSheet() {
        columns = Map.of();
        titleRows = 0;
    }

    @Override
    public boolean needs(int column) {
        return columns.isEmpty() ? titleRows < Sheet.MOST_TITLES : columns.containsValue(column);
    }

    @Override
    public void row(Sheet.Line row) {
        if (!columns.isEmpty()) {
            rows.accept(field -> row.cell(columns.getOrDefault(field, row.width())));
        } else if (titleRows++ < Sheet.MOST_TITLES) {
            recognise(row);
        }
    }

    @Override
    public void progress(int percent) {
        progress.accept(percent);
    }

    private void recognise(Sheet.Line row) {
        Map<F, Integer> found = new HashMap<>();
        for (int column = 0; column < row.width(); column++) {
            F field = headings.find(row.cell(column));
            if (field != null) {
                found.putIfAbsent(field, column);
            }
        }
        List<F> absent = required.stream().filter(it -> !found.containsKey(it)).toList();
        if (absent.isEmpty()) {
            if (missing.isEmpty()) {
                throw new BadInput("problem.sheet-several-tables");
            }
            columns = found;
        }
        if (absent.size() < missing.size()) {
            missing = absent;
        }
    }
}
