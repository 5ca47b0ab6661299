/** Checks and decodes uploaded files, for both evidence and spreadsheets. */
@NullMarked
package org.hito.platform.file;

import org.jspecify.annotations.NullMarked;
