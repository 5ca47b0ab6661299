/** Changes to an approved plan, and the council's decision on them. */
@NullMarked
package org.hito.operation.year.amendment;

import org.jspecify.annotations.NullMarked;
