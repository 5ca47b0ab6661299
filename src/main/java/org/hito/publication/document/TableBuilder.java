package org.hito.publication.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.hito.platform.print.Block;

/** Builds a table of the document. A column without any value is left out, and the others share its width. */
final class TableBuilder<R> {

    private record Field<R>(String heading, int weight, boolean numeric, Function<R, String> value) {}

    private final DocumentText text;
    private final List<R> rows;
    private final List<Field<R>> columns = new ArrayList<>();
    private final List<Field<R>> details = new ArrayList<>();

    TableBuilder(DocumentText text, List<R> rows) {
        this.text = text;
        this.rows = rows;
    }

    /** @param weight its width in relation to the other columns */
    TableBuilder<R> column(String key, int weight, Function<R, String> value) {
        return titled(text.get("column." + key), weight, value);
    }

    TableBuilder<R> titled(String heading, int weight, Function<R, String> value) {
        return add(new Field<>(heading, weight, false, value));
    }

    TableBuilder<R> numbers(String key, int weight, Function<R, Optional<String>> value) {
        return add(new Field<>(
                text.get("column." + key), weight, true, row -> value.apply(row).orElse("")));
    }

    /** A text below the row, after its label. */
    TableBuilder<R> detail(String key, Function<R, String> value) {
        details.add(new Field<>(text.get("column." + key) + ":", 0, false, value));
        return this;
    }

    /** A text below the row that needs no label. */
    TableBuilder<R> explanation(Function<R, String> value) {
        details.add(new Field<>("", 0, false, value));
        return this;
    }

    /** The table, or nothing if it has no values. */
    List<Block> build() {
        return columns.isEmpty()
                ? List.of()
                : List.of(
                        new Block.Table(headings(), rows.stream().map(this::row).toList()));
    }

    private TableBuilder<R> add(Field<R> column) {
        if (rows.stream().anyMatch(it -> !column.value().apply(it).isEmpty())) {
            columns.add(column);
        }
        return this;
    }

    private List<Block.Column> headings() {
        int total = columns.stream().mapToInt(Field::weight).sum();
        int spare =
                100 - columns.stream().mapToInt(it -> 100 * it.weight() / total).sum();
        List<Block.Column> headings = new ArrayList<>();
        for (Field<R> column : columns) {
            int width = 100 * column.weight() / total + (headings.isEmpty() ? spare : 0);
            headings.add(new Block.Column(column.heading(), width, column.numeric()));
        }
        return headings;
    }

    private Block.Row row(R row) {
        return new Block.Row(
                columns.stream().map(it -> it.value().apply(row)).toList(),
                details.stream()
                        .map(it -> new Block.Detail(it.heading(), it.value().apply(row)))
                        .filter(it -> !it.text().isEmpty())
                        .toList());
    }
}
