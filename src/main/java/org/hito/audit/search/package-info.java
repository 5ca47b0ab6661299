/** The search index of the audit log, which saves a search from reading every entry. */
@NamedInterface("search")
@NullMarked
package org.hito.audit.search;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
