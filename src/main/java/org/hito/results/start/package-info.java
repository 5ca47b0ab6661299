/**
 * The starting values (baselines) of the indicators of a project or of an action in an annual plan. They are frozen
 * when the work starts.
 */
@NamedInterface("start")
@NullMarked
package org.hito.results.start;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
