/** The rule that divides a project's shared expenses among its contributions. */
@NullMarked
package org.hito.statement.allocation;

import org.jspecify.annotations.NullMarked;
