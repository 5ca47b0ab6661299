package org.hito.creation.questionnaire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.hito.form.AnswerTables;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormValue;
import org.hito.form.RowRule;
import org.hito.platform.print.Block;
import org.jspecify.annotations.Nullable;

/** Lays out a list as a table with all its columns, its rows so far, and empty rows to write in. */
final class ListTable {

    private static final int EMPTY_ROWS = 3;
    private static final int EMPTY_ROWS_AFTER_ANSWERS = 2;

    private ListTable() {}

    /** @param finished whether the step is finished, so that a list with answers needs no room for more */
    static Block.Table of(FormField list, @Nullable FormValue answer, boolean finished, QuestionnaireTexts texts) {
        if (finished && answer != null) {
            return AnswerTables.of(answer);
        }
        List<FormField> columns = columns(list);
        List<List<FormValue>> rows = new ArrayList<>();
        if (answer != null) {
            answer.rows().stream()
                    .filter(row -> !row.stream().allMatch(FormValue::empty))
                    .forEach(row ->
                            rows.add(columns.stream().map(it -> cell(row, it)).toList()));
        }
        int written = rows.size();
        // A row of typical values makes the layout leave room in the columns that are still empty.
        rows.add(columns.stream().map(it -> typicalValue(it, texts)).toList());
        Block.Table table = AnswerTables.of(new FormValue(
                list.path(),
                list.label(),
                FormValue.Kind.TABLE,
                "",
                List.of(),
                List.of(),
                columns.stream().map(FormField::label).toList(),
                rows,
                List.of()));
        if (table.rows().isEmpty()) {
            return table;
        }
        List<Block.Row> shown = new ArrayList<>(table.rows().subList(0, written));
        shown.addAll(Collections.nCopies(
                emptyRows(list, written), emptied(table.rows().get(written))));
        return new Block.Table(table.columns(), shown);
    }

    /** The fields of a row, also those inside its groups. */
    static List<FormField> columns(FormField list) {
        return list.children().stream()
                .flatMap(it -> it.type() == FieldType.GROUP ? columns(it).stream() : Stream.of(it))
                .filter(FormField::hasKey)
                .toList();
    }

    private static int emptyRows(FormField list, int written) {
        RowRule rule = list.rows();
        if (rule != null && !rule.addRemove()) {
            return Math.max(0, rule.defaultRows() - written);
        }
        return written == 0 ? EMPTY_ROWS : EMPTY_ROWS_AFTER_ANSWERS;
    }

    private static FormValue cell(List<FormValue> row, FormField column) {
        return row.stream()
                .filter(it -> it.path().equals(column.path()))
                .findFirst()
                .orElseGet(() -> FormValue.of(column.path(), column.label(), ""));
    }

    private static FormValue typicalValue(FormField column, QuestionnaireTexts texts) {
        String text = switch (column.type()) {
            case TEXTAREA, LIST -> "x ".repeat(100);
            case NUMBER, DATE -> "x".repeat(9);
            case CHECKBOX -> texts.of("form.no");
            default -> "x".repeat(column.type().isChoice() ? 11 : 15);
        };
        return FormValue.of(column.path(), column.label(), text);
    }

    private static Block.Row emptied(Block.Row row) {
        return new Block.Row(
                Collections.nCopies(row.cells().size(), ""),
                row.details().stream()
                        .map(it -> new Block.Detail(it.label(), ""))
                        .toList());
    }
}
