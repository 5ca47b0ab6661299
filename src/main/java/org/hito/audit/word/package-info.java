/** What entries are found by, kept beside the trail so that a search need not read all of it. */
@NamedInterface("word")
@NullMarked
package org.hito.audit.word;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
