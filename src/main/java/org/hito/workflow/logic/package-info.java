/** Runs a chamber's own logic: conditions on form answers, and business rule tasks with its own decision tables. */
@NullMarked
package org.hito.workflow.logic;

import org.jspecify.annotations.NullMarked;
