/**
 * The delegates and form handlers of the operating year's process model. Each calls one use case and contains no business
 * rules.
 */
@NullMarked
package org.hito.operation.year.process;

import org.jspecify.annotations.NullMarked;
