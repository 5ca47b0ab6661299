/** Reads the workbook of an existing initiative, previews and confirms its import, and writes the template. */
@NullMarked
package org.hito.onboarding.workbook;

import org.jspecify.annotations.NullMarked;
