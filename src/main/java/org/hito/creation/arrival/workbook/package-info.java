/** Reads the workbook of an existing initiative into the answers of its form, and writes the template. */
@NullMarked
package org.hito.creation.arrival.workbook;

import org.jspecify.annotations.NullMarked;
