/** Parses the spreadsheet file formats into rows of cells. */
@NamedInterface("file")
@NullMarked
package org.hito.spreadsheet.file;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
