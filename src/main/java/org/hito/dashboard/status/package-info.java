/** The status of an initiative: five dimensions, each with a level and the reasons for it. */
@NamedInterface("status")
@NullMarked
package org.hito.dashboard.status;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
