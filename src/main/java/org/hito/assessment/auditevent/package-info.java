/** The names of the audit events. In the root package of the module they would cause a package cycle. */
@NullMarked
package org.hito.assessment.auditevent;

import org.jspecify.annotations.NullMarked;
