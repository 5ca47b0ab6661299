package org.hito.form;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.platform.print.Block;

/**
 * Lays out the answers of a list as a table for a page of 500 points with text of 9 points. Short values become columns.
 * Long texts, and columns for which there is no room, become details below their row.
 */
public final class AnswerTables {

    private static final double PAGE = 500;
    private static final double PADDING = 12;

    /** A longer word, such as a web address, has to break. */
    private static final double WIDEST_WORD = 150;

    /** A column is given room for its longest value in this many lines. */
    private static final int CELL_LINES = 3;

    private static final int HEADING_LINES = 3;

    /** A column holds long texts if one of them has more characters, or if they have half as many on average. */
    private static final int LONG_TEXT = 120;

    private static final Pattern SPACES = Pattern.compile("\\s+");

    private AnswerTables() {}

    /**
     * @param least the width that it needs, in points
     * @param most the width at which none of its values wraps
     */
    private record Column(int index, String heading, List<String> texts, boolean numeric, double least, double most) {

        boolean hasLongTexts() {
            var lengths = texts.stream()
                    .filter(it -> !it.isEmpty())
                    .mapToInt(String::length)
                    .summaryStatistics();
            return lengths.getMax() > LONG_TEXT || lengths.getAverage() > LONG_TEXT / 2.0;
        }

        /** Wide columns with few values give way first, and figures last. */
        double cost() {
            long filled = texts.stream().filter(it -> !it.isEmpty()).count();
            return (least + most) / Math.max(1, filled) / (numeric ? 2 : 1);
        }
    }

    /** The arrangement with the answers themselves, for a page that links their files. */
    public record Arranged(List<Block.Column> columns, List<Row> rows) {}

    /** @param details the answers that stand below the cells, without the empty ones */
    public record Row(List<FormValue> cells, List<Detail> details) {}

    /** @param label with its punctuation, so that the answer can follow it */
    public record Detail(String label, FormValue answer) {}

    /** @param table a value of the kind {@link FormValue.Kind#TABLE} */
    public static Block.Table of(FormValue table) {
        Arranged arranged = arrange(table);
        return new Block.Table(
                arranged.columns(),
                arranged.rows().stream().map(AnswerTables::asText).toList());
    }

    /** @param table a value of the kind {@link FormValue.Kind#TABLE} */
    public static Arranged arrange(FormValue table) {
        List<Column> all = IntStream.range(0, table.columns().size())
                .mapToObj(index -> column(table, index))
                .toList();
        if (all.isEmpty()) {
            return new Arranged(List.of(), List.of());
        }
        List<Column> beside = sideBySide(all);
        List<Column> below = all.stream().filter(it -> !beside.contains(it)).toList();
        return new Arranged(
                withWidths(beside),
                table.rows().stream().map(row -> row(row, beside, below)).toList());
    }

    /** Returns any answer as plain text. */
    public static String text(FormValue value) {
        return switch (value.kind()) {
            case ITEMS -> String.join("; ", value.items());
            case DOCUMENTS ->
                value.documents().stream()
                        .map(it -> it.about().isEmpty() ? it.name() : it.name() + " (" + it.about() + ")")
                        .collect(Collectors.joining("; "));
            case TABLE -> value.rows().stream().map(AnswerTables::labelled).collect(Collectors.joining("\n"));
            case SECTION -> labelled(value.inside());
            default -> value.text();
        };
    }

    private static String labelled(List<FormValue> values) {
        return values.stream()
                .filter(it -> !it.empty())
                .map(it -> leadIn(it.label()) + " " + text(it))
                .collect(Collectors.joining(" · "));
    }

    private static Column column(FormValue table, int index) {
        String heading = table.columns().get(index);
        List<FormValue> cells = table.rows().stream().map(it -> it.get(index)).toList();
        List<String> texts = cells.stream().map(AnswerTables::text).toList();
        double least = Math.max(widestWord(heading), width(heading) / HEADING_LINES);
        double most = width(heading) / 2;
        for (FormValue cell : cells) {
            String text = text(cell);
            boolean oneLine = cell.kind() == FormValue.Kind.DATE || cell.kind() == FormValue.Kind.NUMBER;
            double wrapped = Math.min(PAGE / 2, width(text) / CELL_LINES);
            least = Math.max(least, oneLine ? width(text) : Math.max(widestWord(text), wrapped));
            most = Math.max(most, Math.min(PAGE, width(text)));
        }
        boolean numeric = cells.stream().anyMatch(it -> it.kind() == FormValue.Kind.NUMBER);
        return new Column(index, heading, texts, numeric, least + PADDING, Math.max(least, most) + PADDING);
    }

    /** The first column names the rows, so it always stays. */
    private static List<Column> sideBySide(List<Column> all) {
        List<Column> beside = new ArrayList<>(all);
        beside.removeIf(it -> it.index() > 0 && it.hasLongTexts());
        while (beside.size() > 1 && beside.stream().mapToDouble(Column::least).sum() > PAGE) {
            beside.remove(beside.stream()
                    .skip(1)
                    .max(Comparator.comparingDouble(Column::cost).thenComparingInt(Column::index))
                    .orElseThrow());
        }
        return beside;
    }

    /** Each column gets what it needs. The rest goes to those that wrap, and then to all alike. */
    private static List<Block.Column> withWidths(List<Column> columns) {
        double least = columns.stream().mapToDouble(Column::least).sum();
        double most = columns.stream().mapToDouble(Column::most).sum();
        List<Block.Column> sized = new ArrayList<>();
        double edge = 0;
        int given = 0;
        for (Column column : columns) {
            edge += most <= PAGE || most == least
                    ? column.most() * PAGE / most
                    : column.least() + (column.most() - column.least()) * (PAGE - least) / (most - least);
            int width = (int) Math.round(edge * 100 / PAGE) - given;
            given += width;
            sized.add(new Block.Column(column.heading(), width, column.numeric()));
        }
        return sized;
    }

    private static Row row(List<FormValue> answers, List<Column> beside, List<Column> below) {
        return new Row(
                beside.stream().map(it -> answers.get(it.index())).toList(),
                below.stream()
                        .map(it -> new Detail(leadIn(it.heading()), answers.get(it.index())))
                        .filter(it -> !it.answer().empty())
                        .toList());
    }

    private static String leadIn(String label) {
        return label.isEmpty() || label.endsWith("?") || label.endsWith(":") ? label : label + ":";
    }

    private static Block.Row asText(Row row) {
        return new Block.Row(
                row.cells().stream().map(AnswerTables::text).toList(),
                row.details().stream()
                        .map(it -> new Block.Detail(it.label(), text(it.answer())))
                        .toList());
    }

    private static double widestWord(String text) {
        return Math.min(
                WIDEST_WORD,
                SPACES.splitAsStream(text)
                        .mapToDouble(AnswerTables::width)
                        .max()
                        .orElse(0));
    }

    /** A generous estimate in points, which also holds for bold text and leaves room for rounding the percentages. */
    private static double width(String text) {
        return text.chars().mapToDouble(AnswerTables::width).sum() + 4;
    }

    private static double width(int character) {
        if (" .,:;'|!ijlíI".indexOf(character) >= 0) {
            return 2.7;
        }
        if ("frt()-/".indexOf(character) >= 0) {
            return 3.9;
        }
        if ("mwMW@%".indexOf(character) >= 0 || Character.isIdeographic(character)) {
            return 9;
        }
        return Character.isUpperCase(character) ? 6.8 : 5.6;
    }
}
