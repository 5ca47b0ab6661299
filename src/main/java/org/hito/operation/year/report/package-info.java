/** Drafts the annual report, and says when it is due and what a vote on it means. */
@NullMarked
package org.hito.operation.year.report;

import org.jspecify.annotations.NullMarked;
