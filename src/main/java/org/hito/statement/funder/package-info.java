/** Assembles one funder's statement from the finance module's amounts and the initiative's results. */
@NullMarked
package org.hito.statement.funder;

import org.jspecify.annotations.NullMarked;
