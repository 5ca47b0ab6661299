/** Record types: how features declare their records, and the code that compares, links and titles records from those declarations. */
@NamedInterface("record")
@NullMarked
package org.hito.audit.record;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
