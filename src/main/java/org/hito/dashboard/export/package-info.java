/** The export of lists to XLSX. */
@NullMarked
package org.hito.dashboard.export;

import org.jspecify.annotations.NullMarked;
