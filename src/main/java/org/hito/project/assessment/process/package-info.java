/** The delegate and the form handler for a project's scope check. They contain no business rules. */
@NullMarked
package org.hito.project.assessment.process;

import org.jspecify.annotations.NullMarked;
