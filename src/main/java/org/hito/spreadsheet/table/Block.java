package org.hito.spreadsheet.table;

import java.util.List;
import java.util.function.ToIntFunction;

/**
 * One of several tables that are stacked in a sheet, such as one for each city.
 *
 * @param title what distinguishes it from the other blocks; may be empty
 * @param row the number of its first row
 * @param grid a sheet with only this block
 * @param headingRow the number of its first heading row
 */
public record Block(String title, int row, Grid grid, int headingRow) {

    /** The blocks of a sheet; none if it is one table, or if its parts complement each other. */
    public static List<Block> in(Grid grid, Sheet sheet, ToIntFunction<List<String>> known) {
        return sheet.headingRow() == 0 ? List.of() : new BlockFinder(grid, sheet, known).find();
    }
}
