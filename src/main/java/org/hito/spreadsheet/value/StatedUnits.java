package org.hito.spreadsheet.value;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;

/** Finds the currency, unit and scale that a sheet states: in headings, titles, footnotes and columns of their own. */
public final class StatedUnits {

    private static final Pattern HEADING = Pattern.compile(
            "(tipo de |codigo de )?(escala|scale|magnitud|multiplicador|multiplier|moneda|divisa|currency( code)?"
                    + "|unidad(es)?( de medida| monetaria)?|units?( of measure)?|(cifras|valores|expresado) en)");

    private final Sheet sheet;
    private final List<Integer> columns;
    private final StatedUnit ofNotes;

    /** @param unused the columns that the importer does not read itself */
    public StatedUnits(Sheet sheet, IntPredicate unused) {
        this.sheet = sheet;
        columns = IntStream.range(0, sheet.header().size())
                .filter(unused)
                .filter(it -> HEADING.matcher(NameNormaliser.of(sheet.header().get(it)))
                        .matches())
                .boxed()
                .toList();
        ofNotes = first(sheet.notes().map(StatedUnit::ofNote).toList());
    }

    /** The first scale and the first name. A currency comes before other names, so that "Valor (neto)" does not hide it. */
    private static StatedUnit first(List<StatedUnit> statements) {
        String currency = statements.stream()
                .flatMap(it -> it.currency().stream())
                .findFirst()
                .orElse("");
        return statements.stream().reduce(new StatedUnit(null, currency), StatedUnit::or);
    }

    /** Whether a title or a footnote changes how the numbers are read. */
    public static boolean matters(String note) {
        return StatedUnit.ofNote(note).hasScaleOrCurrency();
    }

    public StatedUnit ofNotes() {
        return ofNotes;
    }

    /** What the columns for scales and currencies say about a row. */
    public StatedUnit ofRow(Sheet.Line line) {
        return columns.stream().map(it -> StatedUnit.ofCell(line.cell(it))).reduce(StatedUnit.NONE, StatedUnit::or);
    }

    /**
     * What holds for a whole column of numbers.
     *
     * @throws BadInput if its rows state different scales or currencies
     */
    public StatedUnit ofColumn(int column) {
        List<StatedUnit> rows = sheet.lines().stream()
                .filter(it -> !columns.isEmpty() && NumberColumn.isNumber(it.typed(column)))
                .map(this::ofRow)
                .distinct()
                .toList();
        if (rows.stream().map(it -> Optional.ofNullable(it.scale())).distinct().count() > 1
                || rows.stream()
                                .flatMap(it -> it.currency().stream())
                                .distinct()
                                .count()
                        > 1) {
            throw new BadInput("problem.sheet-mixed-units", sheet.header().get(column));
        }
        return first(List.of(first(rows), StatedUnit.ofHeading(sheet.header().get(column)), ofNotes));
    }
}
