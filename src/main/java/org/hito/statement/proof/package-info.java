/** The offline proof of a funder's statement. */
@NullMarked
package org.hito.statement.proof;

import org.jspecify.annotations.NullMarked;
