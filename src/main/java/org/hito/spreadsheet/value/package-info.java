/** Reads numbers, dates, periods, yes/no words and email addresses from cells. Conventions are decided per column. */
@NamedInterface("value")
@NullMarked
package org.hito.spreadsheet.value;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
