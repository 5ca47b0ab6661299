/**
 * Loads and checks a region's own models, forms and decision tables, which replace or add to Hito's. They must be runnable
 * and follow the method. Starting without the region's folder never discards them.
 */
@NullMarked
@NamedInterface("region")
package org.hito.workflow.region;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
