/**
 * The basis for deciding whether a project passes a gate (the review that ends a stage): criteria, assessments,
 * warnings that it exceeds the initiative's remit, and earlier decisions.
 */
@NullMarked
package org.hito.project.assessment;

import org.jspecify.annotations.NullMarked;
