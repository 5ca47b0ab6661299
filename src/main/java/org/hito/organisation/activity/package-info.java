/** The economic activities of organisations, as CIIU codes. */
@NamedInterface("activity")
@NullMarked
package org.hito.organisation.activity;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
