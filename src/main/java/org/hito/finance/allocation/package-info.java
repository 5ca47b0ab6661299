/** The rule that divides the shared expenses of a project among its funders. */
@NamedInterface("allocation")
@NullMarked
package org.hito.finance.allocation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
