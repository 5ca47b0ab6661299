/** The search index of the audit log, which saves a search from reading every entry. */
@NamedInterface("word")
@NullMarked
package org.hito.audit.word;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
