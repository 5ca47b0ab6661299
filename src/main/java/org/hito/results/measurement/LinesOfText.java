package org.hito.results.measurement;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.typed.TypedDay;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.LeftOut;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.stereotype.Component;

/**
 * Reads measurements from the lines of a spreadsheet, copied or brought as a file. A file becomes the same text, line by line, so that
 * whoever brought it mends it on the page.
 */
@Component
class LinesOfText {

    private final LineWords words;
    private final SheetReader reader;

    LinesOfText(LineWords words, SheetReader reader) {
        this.words = words;
        this.reader = reader;
    }

    /**
     * @param text as it would have been copied, each line in its place
     * @param sheets of the workbook that were not read
     */
    record Brought(String text, List<String> sheets) {}

    Brought file(String name, byte[] content, List<String> indicators) {
        Set<String> known = plain(indicators);
        Sheet sheet = reader.read(name, content, says(known));
        sheet.mustHaveLines();
        LineLayout layout = new LineLayout(sheet, words, known);
        int first = sheet.lines().get(0).number();
        int last = sheet.lines().get(sheet.lines().size() - 1).number();
        String[] lines = new String[Math.max(last, first)];
        sheet.left().stream()
                .filter(it -> it.kind() == LeftOut.Kind.TITLE && it.line() < first)
                .forEach(it -> lines[it.line() - 1] = flat(it.words()));
        if (first > 1) {
            lines[first - 2] =
                    text(sheet.header().stream().map(TypedDay::readable).toList());
        }
        sheet.lines().forEach(it -> lines[it.number() - 1] = text(readable(it.cells(), layout)));
        return new Brought(
                Stream.of(lines).map(it -> Objects.requireNonNullElse(it, "")).collect(Collectors.joining("\n")),
                sheet.left().stream()
                        .filter(it -> it.kind() == LeftOut.Kind.SHEET)
                        .map(LeftOut::words)
                        .toList());
    }

    /** Days as people write them, not as a workbook counts them. */
    private static List<String> readable(List<String> cells, LineLayout layout) {
        return IntStream.range(0, cells.size())
                .mapToObj(it -> layout.days(it) ? TypedDay.readable(cells.get(it)) : cells.get(it))
                .toList();
    }

    private static String text(List<String> cells) {
        return cells.stream().map(LinesOfText::flat).collect(Collectors.joining("\t"));
    }

    private static String flat(String cell) {
        return cell.strip().replaceAll("\\s+", " ");
    }

    /** Without headings the columns are indicator, day, value, source, firm and tax id. */
    List<PastedLine> read(String text, List<String> indicators) {
        List<Sheet.Line> rows = rows(text);
        Set<String> known = plain(indicators);
        ToIntFunction<List<String>> says = says(known);
        if (rows.stream().limit(Sheet.MOST_TITLES).noneMatch(it -> says.applyAsInt(it.cells()) > 0)) {
            return inOrder(rows);
        }
        Sheet sheet = Sheet.of(rows, says).withoutSums(words::sum);
        LineLayout layout = new LineLayout(sheet, words, known);
        return sheet.lines().stream().flatMap(layout::values).toList();
    }

    /** The lines with these numbers, below the headings if there are any. */
    String only(String text, List<String> indicators, Set<Integer> numbers) {
        ToIntFunction<List<String>> says = says(plain(indicators));
        List<String> lines = text.lines().toList();
        return rows(text).stream()
                .filter(it -> numbers.contains(it.number()) || says.applyAsInt(it.cells()) > 0)
                .map(it -> lines.get(it.number() - 1))
                .collect(Collectors.joining("\n"));
    }

    private static List<Sheet.Line> rows(String text) {
        List<String> lines = text.lines().toList();
        return IntStream.range(0, lines.size())
                .mapToObj(it -> new Sheet.Line(it + 1, cells(lines.get(it))))
                .filter(it -> !it.blank())
                .toList();
    }

    /** Spreadsheets copy with tabs; what people type by hand has semicolons. */
    private static List<String> cells(String line) {
        return Stream.of(line.split(line.indexOf('\t') >= 0 ? "\t" : ";", -1))
                .map(String::strip)
                .toList();
    }

    /** A first line that says neither a day nor a value is a heading in words of its own. */
    private static List<PastedLine> inOrder(List<Sheet.Line> rows) {
        List<PastedLine> all = rows.stream()
                .map(it -> new PastedLine(
                        it.number(), it.cell(0), it.cell(1), it.cell(2), it.cell(3), it.cell(4), it.cell(5)))
                .toList();
        boolean headed = all.size() > 1
                && all.get(0).day().isEmpty()
                && all.get(0).value().isEmpty();
        return headed ? all.subList(1, all.size()) : all;
    }

    /**
     * How many cells of a line say what their column holds. Values stand below headings, a single word is a title, and years side by
     * side head what was measured in each.
     */
    private ToIntFunction<List<String>> says(Set<String> indicators) {
        return cells -> {
            Set<String> told = cells.stream()
                    .map(LineWords::key)
                    .filter(it -> !it.isEmpty())
                    .collect(Collectors.toSet());
            long columns = told.stream().filter(it -> words.column(it) != null).count();
            long measured = told.stream().filter(indicators::contains).count();
            List<String> values = cells.stream()
                    .filter(it -> PastedLine.value(it).isPresent())
                    .toList();
            if (!values.isEmpty()) {
                return measured == 0 && years(values, columns > 0) ? (int) (columns + values.size()) : 0;
            }
            return told.size() < 2 || columns == 0 && measured < 2 ? 0 : (int) (columns + measured);
        };
    }

    /** Beside a heading in words any day will do; alone they are two years or more that follow one another. */
    private static boolean years(List<String> values, boolean headed) {
        return headed
                ? values.stream().allMatch(it -> TypedDay.read(it).isPresent())
                : values.size() > 1
                        && values.stream().allMatch(it -> TypedDay.year(it).isPresent())
                        && values.equals(values.stream().distinct().sorted().toList());
    }

    private static Set<String> plain(List<String> indicators) {
        return indicators.stream().map(LineWords::key).collect(Collectors.toSet());
    }
}
