/**
 * Startup checks and failure reports: one sentence instead of a stack trace. Also activates the demo if nothing else is
 * configured.
 */
@NullMarked
package org.hito.platform.startup;

import org.jspecify.annotations.NullMarked;
