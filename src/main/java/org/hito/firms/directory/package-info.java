/** The directory of what participating firms offer and seek. */
@NamedInterface("directory")
@NullMarked
package org.hito.firms.directory;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
