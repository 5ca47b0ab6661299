/** Projects side by side, with their funding and scores, and the summaries that teams share with their council. */
@NamedInterface("portfolio")
@NullMarked
package org.hito.project.portfolio;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
