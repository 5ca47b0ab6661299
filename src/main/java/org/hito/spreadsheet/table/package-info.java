/** Finds the table in a sheet: its headings, its data rows and the parts that are left out. */
@NamedInterface("table")
@NullMarked
package org.hito.spreadsheet.table;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
