/** The page of an organisation: a summary and a timeline, assembled from the records of other modules. */
@NamedInterface("overview")
@NullMarked
package org.hito.organisation.overview;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
