/** Helps modules to query their tables: ownership, rows as records, paging, savepoints and dry runs. */
@NullMarked
package org.hito.platform.sql;

import org.jspecify.annotations.NullMarked;
