/** Makes a POST take effect once: retries of API requests with a key, and double clicks on pages. See {@code src/docs/integrating/safe-writes.md}. */
@NullMarked
package org.hito.platform.idempotency;

import org.jspecify.annotations.NullMarked;
