/** The register of letters that an initiative receives and sends. */
@NamedInterface("correspondence")
@NullMarked
package org.hito.operation.correspondence;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
