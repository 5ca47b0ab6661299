/** Submits a plan, an amendment or a report to a council, and applies its decision or a recall. */
@NullMarked
package org.hito.operation.year.submission;

import org.jspecify.annotations.NullMarked;
