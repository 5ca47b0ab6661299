/** The delegates and form handlers of the gate processes. Each calls one use case and contains no business rules. */
@NullMarked
package org.hito.project.gate.process;

import org.jspecify.annotations.NullMarked;
