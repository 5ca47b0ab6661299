/** An initiative's annual plan: actions with owner, dates, money and progress. */
@NamedInterface("plan")
@NullMarked
package org.hito.operation.plan;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
