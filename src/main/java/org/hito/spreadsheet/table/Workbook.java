package org.hito.spreadsheet.table;

import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * A parsed file. A text file has one sheet, which has the name of the file.
 *
 * <p>The parameter {@code known} counts the texts of a row that the caller recognises as headings.
 *
 * @param grids the sheets that are not empty, including hidden ones
 */
public record Workbook(List<Grid> grids) {

    public List<String> names() {
        return grids.stream().map(Grid::name).toList();
    }

    /**
     * One sheet, which lists the others as left out.
     *
     * @param name its name or its position from 1; by default the visible sheet with the most known headings
     * @param headingRow the number of the first heading row, or 0 if there is none; detected by default
     */
    public Sheet sheet(ToIntFunction<List<String>> known, @Nullable String name, @Nullable Integer headingRow) {
        if (grids.isEmpty()) {
            return new Sheet("", List.of(), List.of(), List.of(), List.of(), List.of());
        }
        Grid chosen = name == null ? best(known) : named(name.strip());
        return Sheet.of(chosen, known, headingRow)
                .with(grids.stream()
                        .filter(it -> !it.name().equals(chosen.name()))
                        .map(Workbook::leftOut)
                        .toList());
    }

    /** The tables that are stacked in one of the sheets. */
    public List<Block> blocks(Sheet sheet, ToIntFunction<List<String>> known) {
        return grids.stream()
                .filter(it -> it.name().equals(sheet.name()))
                .findFirst()
                .map(it -> Block.in(it, sheet, known))
                .orElse(List.of());
    }

    /** This file without the other blocks of the block's sheet. */
    public Workbook only(Block block) {
        return new Workbook(grids.stream()
                .map(it -> it.name().equals(block.grid().name()) ? block.grid() : it)
                .toList());
    }

    /** Every visible sheet. */
    public List<Sheet> sheets(ToIntFunction<List<String>> known) {
        return grids.stream()
                .filter(it -> !it.hidden())
                .map(it -> Sheet.of(it, known, null))
                .toList();
    }

    public List<IgnoredPart> hiddenSheets() {
        return grids.stream().filter(Grid::hidden).map(Workbook::leftOut).toList();
    }

    private Grid best(ToIntFunction<List<String>> known) {
        return grids.stream()
                .filter(it -> !it.hidden())
                .max(Comparator.comparingInt(it -> it.rows().stream()
                        .limit(Sheet.MOST_TITLES)
                        .mapToInt(row -> known.applyAsInt(row.cells()))
                        .max()
                        .orElse(0)))
                .orElseThrow(() -> new BadInput("problem.sheet-all-hidden"));
    }

    private Grid named(String name) {
        int position = name.matches("[0-9]{1,4}") ? Integer.parseInt(name) : 0;
        return grids.stream()
                .filter(it -> it.name().strip().equalsIgnoreCase(name))
                .findFirst()
                .or(() -> grids.stream()
                        .limit(position)
                        .skip(Math.max(0, position - 1))
                        .findFirst())
                .orElseThrow(() -> new BadInput("problem.sheet-unknown", name, String.join(", ", names())));
    }

    private static IgnoredPart leftOut(Grid grid) {
        return new IgnoredPart(grid.hidden() ? IgnoredPart.Kind.HIDDEN_SHEET : IgnoredPart.Kind.SHEET, 0, grid.name());
    }
}
