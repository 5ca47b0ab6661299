package org.hito.spreadsheet.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * The table found in one sheet of a spreadsheet: its column headings, its data rows and the parts that were ignored.
 *
 * @param header one heading for each column, joined from the heading rows; empty for a column that has none
 * @param headingRows from the top, with each group heading filled in across its columns
 * @param lines the data rows that are not empty
 * @param skipped all other rows but the headings, such as titles and totals
 */
public record Sheet(
        String name,
        List<String> header,
        List<Line> headingRows,
        List<Line> lines,
        List<IgnoredPart> left,
        List<Line> skipped) {

    public static final int MAX_LINES = 50_000;
    public static final int MAX_COLUMNS = 2_500;

    /** How many rows are searched for the headings. */
    public static final int MOST_TITLES = 30;

    private static final Pattern ABOUT_FIGURES =
            Pattern.compile("(?i)\\(?((cifras|valores|montos|datos|figures|values|amounts) (\\S+ )?)?[ei]n ");

    /** A row. Its cells share one string, because an object for each cell would take several times the memory. */
    public static final class Line {

        private static final Cell.Type[] TYPES = Cell.Type.values();
        private static final byte[] PLAIN = {};
        private static final Pattern LINE_BREAK = Pattern.compile(" ?\\n\\s*");

        private final int number;
        private final String texts;

        /** Where each cell ends in the texts. Only a very long row needs a second element for each. */
        private final char[] ends;
        /** Twice the ordinal of each cell's type, plus one for a copy. Empty if all cells are plain text. */
        private final byte[] types;

        private final boolean struckOut;
        private final boolean commented;

        public Line(int number, List<String> cells) {
            this(number, cells.stream().map(Cell::of).toArray(Cell[]::new), false, false);
        }

        private Line(int number, Cell[] cells, boolean struckOut, boolean commented) {
            this.commented = commented;
            this.struckOut = struckOut;
            this.number = number;
            StringBuilder joined = new StringBuilder();
            byte[] kinds = new byte[cells.length];
            boolean plain = true;
            for (int i = 0; i < cells.length; i++) {
                joined.append(cells[i].text());
                kinds[i] = (byte) (cells[i].type().ordinal() * 2 + (cells[i].copy() ? 1 : 0));
                plain &= kinds[i] == 0;
            }
            texts = joined.toString();
            types = plain ? PLAIN : kinds;
            ends = new char[isLong() ? 2 * cells.length : cells.length];
            int end = 0;
            for (int i = 0; i < cells.length; i++) {
                end += cells[i].text().length();
                ends[i] = (char) end;
                if (isLong()) {
                    ends[cells.length + i] = (char) (end >>> Character.SIZE);
                }
            }
        }

        public static Line of(int number, List<Cell> cells) {
            return of(number, cells, false, false);
        }

        public static Line of(int number, List<Cell> cells, boolean struckOut, boolean commented) {
            return new Line(number, cells.toArray(Cell[]::new), struckOut, commented);
        }

        /** Whether the font of any cell with a value is struck through. */
        public boolean struckOut() {
            return struckOut;
        }

        /** Whether one of its cells has a comment. Only XLSX files tell. */
        public boolean commented() {
            return commented;
        }

        /** The row number that a spreadsheet program shows, counted from 1. */
        public int number() {
            return number;
        }

        public int width() {
            return isLong() ? ends.length / 2 : ends.length;
        }

        /** The text of a cell on one line; empty beyond the end of the row. */
        public String cell(int column) {
            String text = multiline(column);
            return text.indexOf('\n') < 0 ? text : LINE_BREAK.matcher(text).replaceAll(" ");
        }

        /** The text of a cell with its line breaks. */
        public String multiline(int column) {
            return column < width() ? texts.substring(start(column), end(column)) : "";
        }

        /** A cell with its text on one line. */
        public Cell typed(int column) {
            return withType(column, cell(column));
        }

        /** A cell with its line breaks. */
        public Cell stored(int column) {
            return withType(column, multiline(column));
        }

        private Cell withType(int column, String text) {
            return text.isEmpty() ? Cell.EMPTY : new Cell(text, TYPES[type(column) / 2], type(column) % 2 == 1);
        }

        private int start(int column) {
            return column == 0 ? 0 : end(column - 1);
        }

        private int end(int column) {
            return isLong() ? (ends[width() + column] << Character.SIZE) | ends[column] : ends[column];
        }

        private boolean isLong() {
            return texts.length() > Character.MAX_VALUE;
        }

        private int type(int column) {
            return types.length == 0 ? 0 : types[column];
        }

        /** Whether the cell is neither empty nor a copy. */
        boolean hasOwnValue(int column) {
            return column < width() && end(column) > start(column) && type(column) % 2 == 0;
        }

        /** The first column that is not empty. */
        int firstColumn() {
            int column = 0;
            while (column < width() && end(column) == 0) {
                column++;
            }
            return column;
        }

        /** This row with the other columns emptied. */
        Line keeping(IntPredicate columns) {
            return of(
                    number,
                    IntStream.range(0, width())
                            .mapToObj(it -> columns.test(it) ? stored(it) : Cell.EMPTY)
                            .toList(),
                    struckOut,
                    commented);
        }

        public List<String> cells() {
            return typedCells().map(Cell::text).toList();
        }

        public Stream<Cell> typedCells() {
            return IntStream.range(0, width()).mapToObj(this::typed);
        }

        /** This row with its error cells emptied. */
        public Line withoutErrors() {
            return keeping(it -> !CellError.is(cell(it)));
        }

        public boolean blank() {
            return texts.isEmpty();
        }

        /** The number of values. A merged range counts once. */
        public long filled() {
            return IntStream.range(0, width()).filter(this::hasOwnValue).count();
        }

        /** The first text in the row. */
        public String words() {
            return cell(firstColumn());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Line line
                    && number == line.number
                    && struckOut == line.struckOut
                    && commented == line.commented
                    && texts.equals(line.texts)
                    && Arrays.equals(ends, line.ends)
                    && Arrays.equals(types, line.types);
        }

        @Override
        public int hashCode() {
            return 31 * number + texts.hashCode();
        }

        @Override
        public String toString() {
            return number + ": " + cells();
        }
    }

    /** Finds the table in one sheet. {@link Workbook#sheet} describes the parameters. */
    public static Sheet of(Grid grid, ToIntFunction<List<String>> known, @Nullable Integer headingRow) {
        return new TableFinder(grid, known).find(headingRow);
    }

    /** The heading cells of a column from the top, without blanks. A cell that is merged downwards appears once. */
    public List<Cell> headingParts(int column) {
        return Headings.parts(headingRows, column);
    }

    /** The number of the first heading row, or 0 if there is none. */
    public int headingRow() {
        return headingRows.isEmpty() ? 0 : headingRows.get(0).number();
    }

    /** The cells of a column, one for each line. */
    public List<Cell> column(int column) {
        return lines.stream().map(it -> it.typed(column)).toList();
    }

    /** The name that a spreadsheet program gives a column: A for 0, AA for 26. */
    public static String letter(int column) {
        return (column < 26 ? "" : letter(column / 26 - 1)) + (char) ('A' + column % 26);
    }

    /** Whether reading stopped at a table with other headings. */
    public boolean stopsAtOtherTable() {
        return left.stream().anyMatch(it -> it.kind() == IgnoredPart.Kind.OTHER_TABLE);
    }

    /** The whole texts of the titles and footnotes, the remarks on the figures between the rows, and the sheet's name. */
    public Stream<String> notes() {
        Map<Integer, Line> rows =
                skipped.stream().collect(Collectors.toMap(Line::number, it -> it, (one, same) -> one));
        Stream<String> around = left.stream()
                .filter(it -> it.kind() == IgnoredPart.Kind.TITLE || it.kind() == IgnoredPart.Kind.FOOTNOTE)
                .flatMap(it ->
                        Optional.ofNullable(rows.get(it.line())).map(Line::cells).orElse(List.of(it.words())).stream());
        Stream<String> between = lines.stream()
                .filter(it -> it.filled() == 1)
                .map(Line::words)
                .filter(it -> ABOUT_FIGURES.matcher(it).lookingAt());
        return Stream.of(around, between, Stream.of(name))
                .flatMap(it -> it)
                .filter(it -> !it.isEmpty())
                .distinct();
    }

    public void mustHaveLines() {
        if (lines.isEmpty()) {
            throw new BadInput("problem.sheet-no-lines");
        }
    }

    /** This sheet without its last column, if the heading of that column matches. */
    public Sheet withoutNotes(Predicate<String> note) {
        int last = header.size() - 1;
        return last > 0 && note.test(header.get(last))
                ? new Sheet(name, header.subList(0, last), headingRows, lines, left, skipped)
                : this;
    }

    Sheet with(List<IgnoredPart> more) {
        List<IgnoredPart> all = new ArrayList<>(left);
        all.addAll(more);
        return new Sheet(name, header, headingRows, lines, all, skipped);
    }
}
