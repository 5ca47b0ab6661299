/** Projects that began before their initiative came to Hito. */
@NamedInterface("imported")
@NullMarked
package org.hito.project.imported;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
