/** The export of lists to XLSX and CSV. */
@NullMarked
package org.hito.dashboard.export;

import org.jspecify.annotations.NullMarked;
