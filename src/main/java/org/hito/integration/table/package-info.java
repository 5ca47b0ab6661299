/** Reads the live tables that record types declare, and writes them as files. */
@NamedInterface
@NullMarked
package org.hito.integration.table;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
