/**
 * Makes a POST take effect once: retries of API requests with a key, and double clicks on pages. See {@code
 * src/docs/integrating/safe-writes.md}.
 *
 * <p>A new command or handler needs no code, because the key is written in the request's first transaction that changes data.
 * Mark a secret that it receives or returns with {@code @Secret}. {@code Idempotency} has methods for the rarer cases. In a test,
 * {@code @ExtendWith(SendsTwice.class)} repeats each successful API POST and compares the responses.
 */
@NullMarked
package org.hito.platform.idempotency;

import org.jspecify.annotations.NullMarked;
