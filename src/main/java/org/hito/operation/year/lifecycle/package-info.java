/** Takes a year from its plan to its closure, and declares how that is audited. */
@NullMarked
package org.hito.operation.year.lifecycle;

import org.jspecify.annotations.NullMarked;
