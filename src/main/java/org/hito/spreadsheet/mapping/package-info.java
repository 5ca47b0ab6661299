/** Assigns sheets and columns to the fields of an importer, and lists the questions and warnings that result. */
@NamedInterface("mapping")
@NullMarked
package org.hito.spreadsheet.mapping;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
