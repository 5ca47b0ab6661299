package org.hito.results.importing;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.typed.DecimalSign;
import org.hito.platform.download.Csv;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Workbook;
import org.hito.spreadsheet.value.ValueError;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * Converts uploaded measurements to unambiguous tab-separated text: one line for each value, ISO dates and no thousands
 * separators. Importing that text stores exactly what was previewed, without the original file or the user's answers about
 * it.
 */
public final class MeasurementText {
    /** Keeps a cell invalid that might be readable in the new text, such as one that contradicted its column. */
    private static final String DOUBT = "?";

    /** An exponent shows that a number does not go on in a source that consists of digits. */
    private static final String UNSPLIT = "E+00";

    private static final Set<ValueError> NEVER_READABLE = EnumSet.of(
            ValueError.NOT_A_NUMBER,
            ValueError.NOT_A_DATE,
            ValueError.MISSING_YEAR,
            ValueError.INCOMPLETE_PERIOD,
            ValueError.SPREADSHEET_ERROR);

    /** @param lines the line of each value, counted from 1 */
    public record Numbered(String text, List<Integer> lines) {}

    private final MeasurementSchema schema;
    private final MappedSheet sheet;
    private final Answers answers;
    private final String headings;

    public MeasurementText(Mapping mapping, MessageSource texts) {
        schema = (MeasurementSchema) mapping.schema();
        sheet = mapping.sheet();
        answers = mapping.answers();
        headings = MeasurementField.DEFAULT_ORDER.stream()
                .map(it -> Message.of(it).in(texts))
                .collect(Collectors.joining("\t"));
    }

    public String of(List<SheetValue> values) {
        return of(sheet, values);
    }

    private String of(MappedSheet from, List<SheetValue> values) {
        return Stream.concat(Stream.of(headings), values.stream().map(it -> line(from, it)))
                .collect(Collectors.joining("\n"));
    }

    /** Blank lines keep each value on its row of the file, as long as no row has several values. */
    public Numbered aligned(List<CheckedValue> values) {
        List<String> lines = new ArrayList<>(List.of(headings));
        List<Integer> numbers = new ArrayList<>();
        for (CheckedValue value : values) {
            while (lines.size() < value.read().row() - 1) {
                lines.add("");
            }
            lines.add(value.superseded() ? "" : line(sheet, value.read()));
            numbers.add(lines.size());
        }
        return new Numbered(String.join("\n", lines), numbers);
    }

    /** Whether a text, read with the same answers, has exactly these values. */
    boolean isEquivalent(Workbook text, List<SheetValue> values) {
        MappedSheet other = Mapping.of(schema, List.of(text), answers).sheet();
        return of(other, schema.read(other).values()).equals(of(values));
    }

    private String line(MappedSheet from, SheetValue value) {
        ValueCell cell = value.cell();
        Indicator indicator = value.indicator();
        String name = indicator == null ? cell.series() : schema.indicators().uniqueName(indicator);
        LocalDate date = value.date();
        BigDecimal amount =
                value.openQuestion(from).isPresent() ? null : value.amount().value();
        return String.join(
                        "\t",
                        name.isEmpty() ? DOUBT : quoted(name),
                        date == null ? unread(cell.period(), value.day().error()) : date.toString(),
                        amount == null
                                ? unreadAmount(value)
                                : number(amount) + (SplitNumbers.mayContinue(cell.source()) ? UNSPLIT : ""),
                        quoted(cell.source()),
                        quoted(cell.firm()),
                        quoted(cell.taxId()))
                .stripTrailing();
    }

    /** A client may send its answer about the decimal sign again with the text. */
    private String number(BigDecimal amount) {
        boolean comma = answers.get(Answers.DECIMAL, DecimalSign.class) == DecimalSign.COMMA;
        return comma ? amount.toPlainString().replace('.', ',') : amount.toPlainString();
    }

    /** The unit stays in sight, so that nobody takes the bare number for the right one. */
    private static String unreadAmount(SheetValue value) {
        String text = unread(value.cell().amount(), value.amount().error());
        return text.startsWith(DOUBT) && !value.cell().amount().blank()
                ? (text + " " + value.cell().unit()).strip()
                : text;
    }

    private static String unread(Cell cell, @Nullable ValueError error) {
        boolean plain = NEVER_READABLE.contains(error) && cell.type() == Cell.Type.TEXT;
        return plain ? quoted(cell.text()) : DOUBT + cell.text();
    }

    private static String quoted(String text) {
        return text.startsWith("\"") || text.startsWith("'") ? Csv.line(text).stripTrailing() : text;
    }
}
