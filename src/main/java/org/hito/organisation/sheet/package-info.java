/**
 * Imports and exports spreadsheets of organisations. A CSV or XLSX file is previewed row by row with its errors, and
 * imported in one transaction. Exports can be imported again. Rows are validated against the form {@code register-actor}.
 */
@NamedInterface("sheet")
@NullMarked
package org.hito.organisation.sheet;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
