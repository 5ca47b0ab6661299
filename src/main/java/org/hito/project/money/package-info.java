/**
 * A project's money. It is released stage by stage, covered by contributions, spent with a receipt, and never paid to
 * the initiative's firms.
 */
@NamedInterface("money")
@NullMarked
package org.hito.project.money;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
