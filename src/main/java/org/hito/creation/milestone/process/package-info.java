/**
 * The delegates and form handlers for submitting and reopening milestones. Each calls one use case and contains no business
 * rules.
 */
@NullMarked
package org.hito.creation.milestone.process;

import org.jspecify.annotations.NullMarked;
