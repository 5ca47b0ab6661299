/**
 * Models, forms and decision tables of a region, which replace those that come with Hito or stand beside them: read from a folder,
 * held to what Hito can run and to the method, and never lost by a start without the folder.
 */
@NullMarked
@NamedInterface("region")
package org.hito.workflow.region;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
