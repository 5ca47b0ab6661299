package org.hito.platform.list;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;

/** Builds the headings and the rows of a list's table. */
final class ListTable<T> {

    private final RecordList<T> list;
    private final ListFormat format;

    /** The title column comes first. */
    private final List<Column<T>> columns;

    private final List<String> headings;

    ListTable(RecordList<T> list, ListFormat format) {
        this.list = list;
        this.format = format;
        this.columns = list.columns.stream()
                .filter(Column::hasOwnCell)
                .sorted(Comparator.comparing(it -> !it.title))
                .toList();
        this.headings = columns.stream().map(it -> format.message(it.heading)).toList();
    }

    List<ListView.Heading> headings(ListQuery.@Nullable Sort<T> sort, ListParameters url) {
        List<ListView.Heading> all = new ArrayList<>();
        for (Column<T> column : columns) {
            String order = null;
            // The first click shows the latest dates and the largest numbers.
            boolean descendingNext = column.type.isNumeric() || column.type.isTemporal();
            if (sort != null && sort.column().equals(column)) {
                order = sort.descending() ? "descending" : "ascending";
                descendingNext = !sort.descending();
            }
            String path = list.canSort(column)
                    ? url.sortedBy(new ListQuery.Sort<>(column, descendingNext).parameter())
                    : null;
            all.add(new ListView.Heading(
                    headings.get(all.size()), !all.isEmpty() && column.type.isNumeric(), path, order));
        }
        return all;
    }

    /**
     * @param recordPages the path before a row's id, for a title without a link of its own; or null
     * @param selection whether the list has bulk actions
     */
    ListView.Row<T> row(T row, @Nullable String recordPages, boolean selection) {
        Object id = list.id == null ? null : list.id.apply(row);
        String page = recordPages == null || id == null ? null : recordPages + id;
        return new ListView.Row<>(
                row,
                selection && id != null && list.selectable.test(row) ? id.toString() : null,
                list.writable && AsOfTime.read() == null ? list.editPath.apply(row) : null,
                cell(0, row, page),
                IntStream.range(1, columns.size())
                        .mapToObj(it -> cell(it, row, null))
                        .toList());
    }

    private ListView.Cell cell(int index, T row, @Nullable String defaultPath) {
        Column<T> column = columns.get(index);
        String text = format.cell(column, row);
        List<String> notes = notes(column, row);
        String path = column.link.apply(row);
        if (path == null) {
            path = defaultPath;
        }
        String[] fragment = column.fragment == null ? null : column.fragment.split(" :: ", 2);
        boolean blank = index > 0 && text.isEmpty() && notes.isEmpty() && fragment == null;
        return new ListView.Cell(
                headings.get(index),
                text.isEmpty() ? "—" : text,
                blank ? null : path,
                column.type == ColumnType.STATUS ? column.value.apply(row) : null,
                notes,
                style(column, row, blank),
                fragment == null ? null : fragment[0],
                // Without the percent sign, a name such as "details" would also select HTML elements.
                fragment == null ? null : "%" + fragment[1]);
    }

    private List<String> notes(Column<T> column, T row) {
        Stream<String> below = list.columns.stream()
                .filter(it -> it.onPage && column.equals(it.parent))
                .map(it -> format.cell(it, row));
        Stream<String> own = column.notes.stream()
                .flatMap(it -> Stream.ofNullable(it.apply(row)))
                .map(format::text);
        return Stream.concat(below, own).filter(it -> !it.isBlank()).toList();
    }

    private @Nullable String style(Column<T> column, T row, boolean blank) {
        String style = (column.type.isNumeric() ? "num " : "")
                + (column.type.isTemporal() ? "is-date " : "")
                + (column.late.test(row) ? "late " : "")
                + (blank ? "is-blank" : "");
        return style.isEmpty() ? null : style.strip();
    }
}
