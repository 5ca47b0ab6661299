/** Checks that models, forms and decision tables are runnable and follow the method. */
@NullMarked
@NamedInterface("validation")
package org.hito.workflow.validation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
