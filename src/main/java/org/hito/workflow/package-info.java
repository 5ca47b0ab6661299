/** The process engine and the tasks that it gives to people. */
@ApplicationModule
@NullMarked
package org.hito.workflow;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
