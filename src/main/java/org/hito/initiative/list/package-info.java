/** Lists initiatives, and offers them in filters and forms. */
@NamedInterface("list")
@NullMarked
package org.hito.initiative.list;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
