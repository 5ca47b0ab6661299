/** Loads a region's own models, forms, decision tables and texts, which replace or add to Hito's. Starting without the region's folder never discards them. */
@NullMarked
@NamedInterface("region")
package org.hito.workflow.region;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
