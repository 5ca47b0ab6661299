/**
 * The delegates and beans that the lifecycle and phase processes call. Each calls one use case and contains no business
 * rules.
 */
@NullMarked
package org.hito.creation.phase.process;

import org.jspecify.annotations.NullMarked;
