/** The basis of a gate decision: criteria, scope flags, assessments and earlier decisions. */
@NullMarked
package org.hito.project.assessment;

import org.jspecify.annotations.NullMarked;
