/**
 * An initiative's advocacy before governments on behalf of its firms: the mandate for each issue, the interest that it
 * serves, and the outcome.
 */
@NullMarked
package org.hito.operation.representation;

import org.jspecify.annotations.NullMarked;
