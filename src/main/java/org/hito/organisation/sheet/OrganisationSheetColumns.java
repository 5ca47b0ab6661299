package org.hito.organisation.sheet;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.colombia.Municipalities;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.YesNo;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cells of an uploaded spreadsheet of organisations by {@link Column}.
 *
 * @param kind of all rows, if no column has it
 */
record OrganisationSheetColumns(
        MappedSheet mapped, @Nullable ActorKind kind, TaxIdCells taxIds) {

    private static final int LONGEST_HEADING = 60;

    static OrganisationSheetColumns of(MappedSheet mapped, TaxIdCells taxIds) {
        if (mapped.has(Column.KIND.name())) {
            return new OrganisationSheetColumns(mapped, null, taxIds);
        }
        ActorKind kind = mapped.answers().get(OrganisationSchema.KIND, ActorKind.class);
        if (kind == null) {
            throw new BadInput("problem.actor-import-kind-missing");
        }
        return new OrganisationSheetColumns(mapped, kind, taxIds);
    }

    List<Sheet.Line> lines() {
        return mapped.lines();
    }

    /** From the left. */
    List<TakenColumn> all() {
        return IntStream.range(0, mapped.sheet().header().size())
                .mapToObj(this::taken)
                .toList();
    }

    private TakenColumn taken(int index) {
        String heading = mapped.sheet().header().get(index);
        ImportField field = mapped.field(index);
        return new TakenColumn(
                heading.substring(0, Math.min(heading.length(), LONGEST_HEADING)),
                constant(Column.values(), field),
                constant(DetailColumn.values(), field));
    }

    private static <E extends Enum<E>> @Nullable E constant(E[] constants, @Nullable ImportField field) {
        return Stream.of(constants)
                .filter(it -> field != null && it.name().equals(field.key()))
                .findFirst()
                .orElse(null);
    }

    /** The headings of the columns that are not used. */
    List<String> unused() {
        return all().stream()
                .filter(it -> it.column() == null && it.detail() == null)
                .map(TakenColumn::heading)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    boolean has(Column column) {
        return mapped.has(column.name());
    }

    /** The text of a cell. It is empty for a missing column and for a mark such as "N/A", except in a name. */
    String of(Sheet.Line line, Column column) {
        if (column == Column.KIND && kind != null) {
            return kind.name();
        }
        Cell cell = mapped.cell(line, column.name());
        if (cell.blank() || (column != Column.NAME && NoValue.is(cell))) {
            return "";
        }
        if (column == Column.MUNICIPALITY) {
            return Municipalities.name(cell.text());
        }
        // A cell may list its chain links on separate lines.
        return column == Column.CHAIN_LINKS
                ? line.multiline(mapped.columns(column.name()).get(0))
                : cell.text();
    }

    /** The name of the constant that a cell means. An unknown word is returned as it is, and the form then rejects it. */
    String choice(Sheet.Line line, Column column) {
        return mapped.choices(column.name()).valueOrText(of(line, column));
    }

    /** Like {@link #choice}, for each of the chain links that a cell lists. */
    List<String> links(Sheet.Line line) {
        return mapped.choices(Column.CHAIN_LINKS.name()).several(of(line, Column.CHAIN_LINKS));
    }

    /** Null if the cell says neither yes nor no. */
    @Nullable
    Boolean answer(Sheet.Line line, Column column) {
        return YesNo.read(mapped.cell(line, column.name())).value();
    }
}
