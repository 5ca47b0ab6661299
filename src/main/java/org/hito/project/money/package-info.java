/** Project money: released by gates, covered by contributions, spent with a receipt, and never paid to firms. */
@NamedInterface("money")
@NullMarked
package org.hito.project.money;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
