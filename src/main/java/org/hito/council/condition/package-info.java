/**
 * Tracks the conditions attached to an approval until they are met, waived or lapse. The owner submits evidence, and another
 * person verifies it: the body's chair or the initiative's secretary. Because the body set the condition, it waives or
 * extends it by a vote. The chair may extend it once, and may do more alone only if the body's rule allows it. A lapsed
 * condition undoes the approval (see {@code ConditionLapsed}). If the lapse froze money, the condition can still be met late
 * or waived, which releases the money (see {@code LapseResolved}). This package owns the process model
 * {@code condition-follow-up}.
 */
@NamedInterface("condition")
@NullMarked
package org.hito.council.condition;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
