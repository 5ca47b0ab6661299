/** An organisation at a glance: what it needs, got, gave and sold, and with whom, told by whatever knows of it. */
@NamedInterface("overview")
@NullMarked
package org.hito.organisation.overview;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
