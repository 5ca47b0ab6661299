/**
 * The workflow task in which a director prepares for the end of a policy, plan or government that backs the initiative
 * (the process {@code coming-end}). It contains no business rules.
 */
@NullMarked
package org.hito.operation.continuity.process;

import org.jspecify.annotations.NullMarked;
