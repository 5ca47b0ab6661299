package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.hito.organisation.register.ActorKind;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/**
 * Which column of a file holds what.
 *
 * @param all from the left
 * @param kind of all lines, where no column tells it
 */
record Columns(List<TakenColumn> all, Map<Column, Integer> places, @Nullable ActorKind kind) {

    private static final int LONGEST_HEADING = 60;

    static Columns of(Sheet sheet, SheetWords words, Locale locale, ColumnsTold told) {
        List<TakenColumn> all = new ArrayList<>();
        Map<Column, Integer> places = new EnumMap<>(Column.class);
        for (int i = 0; i < sheet.header().size(); i++) {
            String heading = sheet.header().get(i).strip();
            Column column = told.columns() == null
                    ? words.column(heading)
                    : i < told.columns().size() ? told.columns().get(i) : null;
            if (column != null && places.putIfAbsent(column, i) != null) {
                throw new ColumnsUnclear("problem.actor-import-column-twice", words.heading(column, locale));
            }
            all.add(new TakenColumn(cut(heading), column));
        }
        if (!places.containsKey(Column.NAME)) {
            throw new ColumnsUnclear("problem.actor-import-column-missing", words.heading(Column.NAME, locale));
        }
        if (!places.containsKey(Column.KIND) && told.kind() == null) {
            throw new ColumnsUnclear("problem.actor-import-kind-missing", words.heading(Column.KIND, locale));
        }
        return new Columns(all, places, places.containsKey(Column.KIND) ? null : told.kind());
    }

    /** Headings of columns that are not used. */
    List<String> unused() {
        return all.stream()
                .filter(it -> it.column() == null)
                .map(TakenColumn::heading)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    boolean has(Column column) {
        return places.containsKey(column);
    }

    /** What a line says there; empty where the file has no such column. */
    String of(Sheet.Line line, Column column) {
        Integer place = places.get(column);
        if (place == null) {
            return column == Column.KIND && kind != null ? kind.name() : "";
        }
        return line.cell(place);
    }

    private static String cut(String heading) {
        return heading.length() > LONGEST_HEADING ? heading.substring(0, LONGEST_HEADING) : heading;
    }
}
