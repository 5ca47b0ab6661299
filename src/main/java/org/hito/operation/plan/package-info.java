/** What an initiative does in a year: actions with owner, dates, money and progress. */
@NamedInterface("plan")
@NullMarked
package org.hito.operation.plan;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
