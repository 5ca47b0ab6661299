/** Writes the CSV files and workbooks that users download. */
@NullMarked
package org.hito.platform.download;

import org.jspecify.annotations.NullMarked;
