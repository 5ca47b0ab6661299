/** What auditors look up across all initiatives: waivers, corrections and imports, read from the audit log. */
@NullMarked
package org.hito.assurance.overview;

import org.jspecify.annotations.NullMarked;
