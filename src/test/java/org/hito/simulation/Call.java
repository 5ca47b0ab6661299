package org.hito.simulation;

import org.jspecify.annotations.Nullable;

/**
 * A write that is ready to be sent.
 *
 * @param path without {@code /api}
 * @param input a file, what to send as JSON, or null
 * @param subject for the log
 * @param ifMatch the ETag of the form that it replaces, or null
 */
record Call(
        String person,
        String route,
        String path,
        @Nullable Object input,
        String subject,
        @Nullable String ifMatch) {}
