/** Lays a statement out as tables, for the page, the PDF and the workbook. */
@NullMarked
package org.hito.statement.export;

import org.jspecify.annotations.NullMarked;
