package org.hito.creation.questionnaire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.creation.questionnaire.QuestionnaireExport.Row;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.hito.platform.print.Block;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lays out a list as a plain table: a column for each field, a code for each row, and empty rows to write in. */
final class ListTable {

    private static final int EMPTY_ROWS = 3;
    private static final int CODE_WIDTH = 5;
    private static final int CODE_LENGTH = 4;

    private final FormField list;
    private final List<FormField> columns;
    private final QuestionnaireExport.Table exported;

    ListTable(String code, FormField list, JsonNode answer, AnswerCells cells) {
        this.list = list;
        List<ObjectNode> answers = RowIds.rows(answer);
        this.columns = columns(list).stream()
                .filter(column -> (column.type() != FieldType.FILES && !column.isPosition())
                        || answers.stream().anyMatch(it -> !FormVersion.isEmpty(column.valueInRow(list, it))))
                .toList();
        List<Row> rows = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (ObjectNode row : answers) {
            // Codes do not count upwards, so that nobody is tempted to renumber the rows.
            String hash = RowIds.from(code + RowIds.of(row) + rows.size());
            while (!taken.add(hash.substring(0, CODE_LENGTH))) {
                hash = RowIds.from(hash);
            }
            rows.add(new Row(
                    "#" + hash.substring(0, CODE_LENGTH),
                    rows.size(),
                    columns.stream()
                            .map(it -> cells.text(it, it.valueInRow(list, row)))
                            .toList()));
        }
        QuestionnaireTexts texts = cells.texts();
        this.exported = new QuestionnaireExport.Table(
                code,
                texts.exported(list),
                columns.stream().map(texts::exported).toList(),
                RowNames.caption(list).map(FormField::path).orElse(""),
                rows);
    }

    /** The fields of a row, also those inside its groups. */
    private static List<FormField> columns(FormField list) {
        return list.children().stream()
                .flatMap(it -> it.type() == FieldType.GROUP ? columns(it).stream() : Stream.of(it))
                .filter(FormField::hasKey)
                .toList();
    }

    List<FormField> columns() {
        return columns;
    }

    QuestionnaireExport.Table exported() {
        return exported;
    }

    /** @param finished whether the step is finished, so that one empty row is enough */
    Block.AnswerList block(boolean finished) {
        List<List<String>> rows = new ArrayList<>();
        exported.rows()
                .forEach(it -> rows.add(
                        Stream.concat(Stream.of(it.code()), it.texts().stream()).toList()));
        int empty = finished ? 1 : rows.isEmpty() ? EMPTY_ROWS : EMPTY_ROWS - 1;
        rows.addAll(Collections.nCopies(list.hasOwnRows() ? empty : 0, Collections.nCopies(columns.size() + 1, "")));
        return new Block.AnswerList(widths(), rows);
    }

    /** Each column gets room for the longest word of its heading or choices, and texts share the rest. */
    private List<Block.Column> widths() {
        List<Double> least = columns.stream().map(ListTable::leastWidth).toList();
        double needed = least.stream().mapToDouble(it -> it).sum();
        double spare = Math.max(0, 100 - CODE_WIDTH - needed);
        double shares = columns.stream().mapToDouble(ListTable::share).sum();
        List<Block.Column> sized = new ArrayList<>(List.of(new Block.Column(exported.code(), CODE_WIDTH, false)));
        for (int i = 0; i < columns.size(); i++) {
            double width = least.get(i) + spare * share(columns.get(i)) / shares;
            sized.add(new Block.Column(columns.get(i).label(), (int) Math.round(width), false));
        }
        return sized;
    }

    /** As a percentage of the page. */
    private static double leastWidth(FormField column) {
        int letters = Stream.concat(
                        Stream.of(column.label()), column.options().stream().map(FormOption::label))
                .flatMap(Pattern.compile("\\s+")::splitAsStream)
                .mapToInt(String::length)
                .max()
                .orElse(0);
        return 1.2 + 0.64 * Math.clamp(letters, column.money() ? 14 : 8, 18);
    }

    private static double share(FormField column) {
        return column.type() == FieldType.TEXTAREA ? 10 : column.type() == FieldType.TEXTFIELD ? 5 : 1;
    }
}
