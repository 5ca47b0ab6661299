/** What auditors look up across all initiatives: waivers, corrections and imports, read from the audit log. */
@NamedInterface("overview")
@NullMarked
package org.hito.assurance.overview;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
