/** The register of letters that an initiative receives and sends. */
@NullMarked
package org.hito.operation.correspondence;

import org.jspecify.annotations.NullMarked;
