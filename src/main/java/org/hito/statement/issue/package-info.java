/** Issues a funder's statement. */
@NullMarked
package org.hito.statement.issue;

import org.jspecify.annotations.NullMarked;
