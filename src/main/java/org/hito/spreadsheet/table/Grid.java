package org.hito.spreadsheet.table;

import java.util.List;

/**
 * A sheet as the file stores it, before its headings are known.
 *
 * @param rows the rows that are not empty, with merged ranges filled in
 * @param hiddenColumns counted from 0
 * @param remarks hidden rows and repairs
 */
public record Grid(
        String name, boolean hidden, List<Sheet.Line> rows, List<Integer> hiddenColumns, List<IgnoredPart> remarks) {}
