/** The data that anyone can read without signing in: the published pages and their totals. */
@NullMarked
package org.hito.publication.open;

import org.jspecify.annotations.NullMarked;
