/** The team's work between two gates: revising the idea, formulating the project, and reporting progress and results. */
@NullMarked
package org.hito.project.work;

import org.jspecify.annotations.NullMarked;
