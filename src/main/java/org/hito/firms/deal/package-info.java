/** The results of firm events: agreed contacts, sales, a year of follow-up questions, and the totals. */
@NamedInterface("deal")
@NullMarked
package org.hito.firms.deal;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
