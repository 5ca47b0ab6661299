/** What an auditor looks for across all histories, and the decisions that are drawn to be looked into. Nothing here writes. */
@NamedInterface("desk")
@NullMarked
package org.hito.assurance.desk;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
