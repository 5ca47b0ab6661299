package org.hito.form;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.form.FormValue.Kind;
import org.hito.platform.print.Block;

/**
 * Lays out the answers of a list as a table for a page of 500 points with text of 9 points. Short values become columns.
 * Long texts, and columns for which there is no room, become details below their row.
 */
public final class AnswerTables {

    private static final double PAGE = 500;
    private static final double PADDING = 12;

    /** A number is aligned to the right, and keeps more distance from the next column. */
    private static final double NUMBER_PADDING = 20;

    /** A longer word, such as a web address, has to break. */
    private static final double WIDEST_WORD = 150;

    /** A column is given room for its longest value in this many lines. */
    private static final int CELL_LINES = 3;

    private static final int PROSE_LINES = 2;
    private static final int HEADING_LINES = 3;

    /** The column that names the rows is given more room, up to this width. */
    private static final double NAME_WIDTH = 130;

    private static final double NAME_LINES = 1.8;

    /** Up to this many short details of a row have a line each. */
    private static final int SHORT_DETAILS = 2;

    /** A column holds long texts if one of them has more characters, or if they have half as many on average. */
    private static final int LONG_TEXT = 120;

    private static final Pattern SPACES = Pattern.compile("\\s+");

    private AnswerTables() {}

    /**
     * @param naming whether its values tell the rows apart, so that it has to stay
     * @param least the width that it needs, in points
     * @param most the width at which none of its values wraps
     */
    private record Column(
            int index, String heading, List<String> texts, Kind kind, boolean naming, double least, double most) {

        boolean hasLongTexts() {
            IntSummaryStatistics lengths = texts.stream()
                    .filter(it -> !it.isEmpty())
                    .mapToInt(String::length)
                    .summaryStatistics();
            return lengths.getMax() > LONG_TEXT || lengths.getAverage() > LONG_TEXT / 2.0;
        }

        /** Wide columns with few values give way first. A form asks for what matters most first, so later ones do too. */
        double cost() {
            long filled = texts.stream().filter(it -> !it.isEmpty()).count();
            return (least + most) * index * (kind == Kind.PROSE ? 2 : 1) / Math.max(1, filled);
        }
    }

    /** The arrangement with the answers themselves, for a page that links their files. */
    public record Arranged(List<Block.Column> columns, List<Row> rows) {}

    /** @param details the answers that stand below the cells, without the empty ones */
    public record Row(List<FormValue> cells, List<Detail> details) {}

    /** @param label with its punctuation, so that the answer can follow it */
    public record Detail(String label, FormValue answer) {

        public boolean isShort() {
            return answer.kind() != Kind.PROSE && text(answer).length() <= LONG_TEXT / 2;
        }
    }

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
        return String.join(value.kind() == Kind.TABLE ? "\n" : "; ", lines(value));
    }

    /** Returns any answer as plain text, with an element for each of its options, files or rows. */
    public static List<String> lines(FormValue value) {
        return switch (value.kind()) {
            case ITEMS -> value.items();
            case DOCUMENTS ->
                value.documents().stream()
                        .map(it -> it.about().isEmpty() ? it.name() : it.name() + " (" + it.about() + ")")
                        .toList();
            case TABLE -> value.rows().stream().map(AnswerTables::labelled).toList();
            case SECTION -> List.of(labelled(value.inside()));
            default -> List.of(value.text());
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
        List<String> texts =
                table.rows().stream().map(it -> text(it.get(index))).toList();
        Kind kind = kind(table, index);
        boolean naming = index == 0 || (index == 1 && isText(kind) && !isText(kind(table, 0)));
        double least = Math.max(widestWord(heading), width(heading) / HEADING_LINES);
        double most = width(heading) / 2;
        for (String text : texts) {
            double wrapped = naming
                    ? Math.min(NAME_WIDTH, width(text) / NAME_LINES)
                    : Math.min(PAGE / 2, width(text) / (kind == Kind.PROSE ? PROSE_LINES : CELL_LINES));
            boolean oneLine = kind == Kind.DATE || kind == Kind.NUMBER;
            least = Math.max(least, oneLine ? Math.min(WIDEST_WORD, width(text)) : Math.max(widestWord(text), wrapped));
            most = Math.max(most, Math.min(PAGE, width(text)));
        }
        double padding = kind == Kind.NUMBER ? NUMBER_PADDING : PADDING;
        return new Column(index, heading, texts, kind, naming, least + padding, Math.max(least, most) + padding);
    }

    private static Kind kind(FormValue table, int index) {
        return table.rows().stream()
                .map(it -> it.get(index))
                .filter(it -> !it.empty())
                .findFirst()
                .map(FormValue::kind)
                .orElse(Kind.LINE);
    }

    private static boolean isText(Kind kind) {
        return kind == Kind.LINE || kind == Kind.PROSE;
    }

    private static List<Column> sideBySide(List<Column> all) {
        List<Column> beside = new ArrayList<>(all);
        beside.removeIf(it -> !it.naming() && it.hasLongTexts());
        while (beside.size() > 1 && beside.stream().mapToDouble(Column::least).sum() > PAGE) {
            beside.remove(beside.stream()
                    .max(Comparator.comparing((Column it) -> !it.naming()).thenComparingDouble(Column::cost))
                    .orElseThrow());
        }
        return beside.stream().filter(it -> !isCutOff(it, all, beside)).toList();
    }

    /** A column follows its neighbours if both are short values that had to go, as a unit follows its indicator. */
    private static boolean isCutOff(Column column, List<Column> all, List<Column> beside) {
        return !column.naming()
                && all.stream()
                                .filter(it -> Math.abs(it.index() - column.index()) == 1)
                                .filter(it -> !beside.contains(it) && it.kind() != Kind.PROSE && !it.hasLongTexts())
                                .count()
                        == 2;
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
            sized.add(new Block.Column(column.heading(), width, column.index() > 0 && column.kind() == Kind.NUMBER));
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

    /** Many short details share a line, so that a row does not become a column of labels. */
    private static Block.Row asText(Row row) {
        List<Detail> brief = row.details().stream().filter(Detail::isShort).toList();
        boolean shared = brief.size() > SHORT_DETAILS;
        List<Block.Detail> details = new ArrayList<>();
        if (shared) {
            details.add(new Block.Detail(
                    "", labelled(brief.stream().map(Detail::answer).toList())));
        }
        row.details().stream()
                .filter(it -> !shared || !it.isShort())
                .forEach(it -> details.add(new Block.Detail(it.label(), text(it.answer()))));
        return new Block.Row(row.cells().stream().map(AnswerTables::text).toList(), details);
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
